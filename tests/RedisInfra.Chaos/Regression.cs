using System.Collections.Immutable;

namespace RedisInfra.Chaos;

/// <summary>A seed whose scenario once found a bug, or reproduces a bug that a user met. The thorough run repeats all of them.</summary>
/// <param name="BeforeOverload">Whether it was found before sequences had busy nodes and kills during a slot migration.</param>
/// <param name="BeforeTls">Whether it was found before sequences drew TLS. That draw would give the seed other steps.</param>
/// <param name="Damage">Damage to the primary that leads to the fault. A random choice would not pick it in every run.</param>
/// <param name="NeedsSlowFailover">Whether the fault needs a killed primary that is not replaced at once, so that <c>failover.fast</c> must be off.</param>
internal sealed record Regression(int Seed, bool BeforeOverload = false, bool BeforeTls = false, FileDamage? Damage = null, bool NeedsSlowFailover = false)
{
    public static ImmutableArray<Regression> All { get; } =
    [
        // A cluster primary that the others considered failed accepted writes while its replica took over.
        new(54012, BeforeOverload: true, NeedsSlowFailover: true),
        // A restarting primary switched over to a replica that was about to be removed.
        new(12000, BeforeOverload: true, BeforeTls: true),
        // After a port change and further crashes, all nodes replicated from an old address.
        new(41001, BeforeOverload: true, BeforeTls: true, NeedsSlowFailover: true),
        // A primary lost its data just after the clock jumped back, and the sentinels never failed over.
        new(56008, BeforeOverload: true, BeforeTls: true, Damage: new(".incr.aof", DamageKind.PartlyZeroed), NeedsSlowFailover: true),
        // A password change lost writes to a failover in the second in which the primary came back.
        new(82002, BeforeOverload: true, NeedsSlowFailover: true),
        // A manifest that was cut after a line was treated as intact.
        new(83003, BeforeOverload: true, Damage: new(".manifest", DamageKind.CutInHalf), NeedsSlowFailover: true),
        // A primary with a truncated AOF rolled its replicas back.
        new(8203566, BeforeOverload: true, Damage: new(".incr.aof", DamageKind.CutInHalf), NeedsSlowFailover: true),
        // Updates run while a node executes a long script, and while a node is at maxclients.
        new(900098),
        // The source of a slot migration is killed, and then the target of the next one.
        new(900234),
    ];
}
