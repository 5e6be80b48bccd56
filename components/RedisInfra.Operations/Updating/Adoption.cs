namespace RedisInfra.Operations;

/// <summary>Why an update may adopt resources that exist, but that Pulumi's state lacks.</summary>
internal enum Adoption
{
    None,

    /// <summary>The last update ended while it applied the resources, so it may have created some without storing them.</summary>
    Unfinished,

    /// <summary>The user has agreed to take over a deployment from a lost state or from rendered manifests.</summary>
    Takeover,
}
