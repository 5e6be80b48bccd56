using System.Text;
using RedisInfra.Verification;

namespace RedisInfra.Backups.Tests;

/// <summary>What Redis 8.10, Redis 8.12 and Valkey 9.2 added to the RDB format. No package has these servers, so the files are built here.</summary>
public sealed class NewestFormatTests
{
    private const string Redis = "REDIS0017", Valkey = "VALKEY081";

    [Theory]
    [InlineData(RdbFormat.Redis88, RdbType.Hash, RdbType.Hash)]
    [InlineData(RdbFormat.Redis810, RdbType.RedisTemplatedListpack, RdbType.RedisTemplatedArray)]
    public void A_hash_gets_the_field_names_of_its_template(int version, byte first, byte second)
    {
        var file = new RdbFile(Redis)
            .Opcode(242, template => template.Length(7).Length(2).Text("age"u8).Text("name"u8))
            .Key("small", RdbType.RedisTemplateListpackReference, hash => hash.Text(Packed.Listpack(7, 30, "Ann")))
            .Key("large", RdbType.RedisTemplateArrayReference, hash => hash.Length(7).Text("30"u8).Text("Ann"u8));

        var converted = Read(file).ConvertAll(hash => hash with { Value = RdbConverter.Convert(hash, version) });

        Assert.Equal([first, second], converted.Select(hash => hash.Type));
        Assert.All(converted, hash => Assert.Equal(["age", "30", "name", "Ann"], ValueElements.Of(hash).Select(Encoding.ASCII.GetString)));
    }

    [Fact]
    public void Marks_before_a_key_belong_to_that_key_alone()
    {
        var file = new RdbFile(Redis).Opcode(241).Opcode(243, classes => classes.Length(1).Bytes("clas"u8).Length(2).Length(9).Length(0)).Text("marked").Text("plain");
        var reader = new RdbReader(new MemoryStream(file.ToBytes()));

        Assert.Equal([true, false], reader.Read(values: true).Select(entry => entry.IsBlessed));
        Assert.True(reader.HasModuleData);
    }

    [Fact]
    public void The_members_of_a_set_keep_their_TTLs()
    {
        var file = new RdbFile(Redis)
            .Key("small", RdbType.RedisSetListpackWithTtls, set => set.Int64(100).Text(Packed.Listpack("a", 100, "b", 0)))
            .Key("large", RdbType.RedisSetWithTtls, set => set.Int64(100).Length(2).Length(1).Text("a"u8).Length(0).Text("b"u8));

        Assert.All(Read(file), set =>
        {
            Assert.Equal([100, null], HashField.Read(RdbConverter.Expand(set, RdbFormat.Redis812)).Select(member => member.ExpiresAt));
            Assert.Equal(100, set.FirstFieldExpiresAt);
            Assert.Throws<NotSupportedException>(() => RdbConverter.Convert(set, RdbFormat.Redis810));
        });
    }

    [Theory]
    [InlineData(Redis, RdbType.RedisBitmap, "05" + "026162")]
    [InlineData(Redis, RdbType.RedisRateLimit, "05")]
    [InlineData(Valkey, RdbType.ValkeyPathHash, "01" + "0170" + "01" + "0166" + "0176")]
    public void A_new_data_type_is_copied_as_it_is_and_never_converted(string header, byte type, string content)
    {
        var entries = Read(new RdbFile(header).Key("new", type, value => value.Bytes(Convert.FromHexString(content))).Text("next"));

        Assert.Equal(2, entries.Count);
        Assert.Equal(content, Convert.ToHexString(DumpPayload.ValueOf(entries[0].Value)[1..]));
        Assert.Throws<NotSupportedException>(() => RdbConverter.Convert(entries[0], RdbFormat.Redis88));
    }

    [Fact]
    public void The_keys_of_a_slot_that_a_Valkey_node_is_importing_are_left_out()
    {
        var slot = HashSlot.Of("foreign"u8);
        var file = new RdbFile(Valkey).Opcode(243, import => import.Text(new byte[40]).Length(1).Length(slot).Length(slot)).Text("foreign").Text("own");

        Assert.Equal("\"own\"", Assert.Single(Read(file)).QuotedKey);
    }

    [Fact]
    public void Commands_inside_a_snapshot_of_Valkey_are_refused() =>
        MessageAssert.Contains("[rdb-unsupported]", Assert.Throws<NotSupportedException>(() => Read(new RdbFile(Valkey).Opcode(242))).Message);

    private static List<RdbEntry> Read(RdbFile file) => [.. new RdbReader(new MemoryStream(file.ToBytes())).Read(values: true)];
}
