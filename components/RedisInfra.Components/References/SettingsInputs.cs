using System.Diagnostics.CodeAnalysis;
using Pulumi;
using RedisInfra.Topology;

namespace RedisInfra.Components;

/// <summary>Lets the references in <see cref="RedisSettings"/> take other resources' outputs. Set these properties in an object initializer or with <c>with</c>.</summary>
[SuppressMessage("Naming", "CA1708", Justification = "The rule takes extension blocks for members with the same name.")]
public static class SettingsInputs
{
    extension(AuthSettings settings)
    {
        /// <summary><see cref="AuthSettings.ExistingSecret"/> from another resource's output. It replaces that value.</summary>
        public Input<string>? ExistingSecretFrom { get => (Input<string>?)settings.ExistingSecretInput; set => settings.ExistingSecretInput = value; }
    }

    extension(TlsSettings settings)
    {
        /// <summary><see cref="TlsSettings.Source"/> from another resource's output. It replaces that value.</summary>
        public Input<string>? SourceFrom { get => (Input<string>?)settings.SourceInput; set => settings.SourceInput = value; }

        /// <summary><see cref="TlsSettings.CaSecret"/> from another resource's output. It replaces that value.</summary>
        public Input<string>? CaSecretFrom { get => (Input<string>?)settings.CaSecretInput; set => settings.CaSecretInput = value; }
    }

    extension(BackupTarget settings)
    {
        /// <summary><see cref="BackupTarget.Pvc"/> from another resource's output. It replaces that value.</summary>
        public Input<string>? PvcFrom { get => (Input<string>?)settings.PvcInput; set => settings.PvcInput = value; }

        /// <summary><see cref="BackupTarget.S3"/> from another resource's output. It replaces that value.</summary>
        public Input<string>? S3From { get => (Input<string>?)settings.S3Input; set => settings.S3Input = value; }

        /// <summary><see cref="BackupTarget.AzureBlob"/> from another resource's output. It replaces that value.</summary>
        public Input<string>? AzureBlobFrom { get => (Input<string>?)settings.AzureBlobInput; set => settings.AzureBlobInput = value; }

        /// <summary><see cref="BackupTarget.Region"/> from another resource's output. It replaces that value.</summary>
        public Input<string>? RegionFrom { get => (Input<string>?)settings.RegionInput; set => settings.RegionInput = value; }

        /// <summary><see cref="BackupTarget.Endpoint"/> from another resource's output. It replaces that value.</summary>
        public Input<string>? EndpointFrom { get => (Input<string>?)settings.EndpointInput; set => settings.EndpointInput = value; }

        /// <summary><see cref="BackupTarget.Credentials"/> from another resource's output. It replaces that value.</summary>
        public Input<string>? CredentialsFrom { get => (Input<string>?)settings.CredentialsInput; set => settings.CredentialsInput = value; }
    }
}
