namespace RedisInfra.Operations;

/// <summary>What a change does to a deployment's data. The names appear in the JSON of a preview.</summary>
internal enum DataOutcome
{
    /// <summary>No data node is removed.</summary>
    Untouched,

    /// <summary>Some data nodes are removed, and the others keep all data.</summary>
    OnOthers,

    /// <summary>All data nodes are removed, but their volumes stay.</summary>
    Kept,

    /// <summary>All data nodes are removed with their data.</summary>
    Deleted,
}
