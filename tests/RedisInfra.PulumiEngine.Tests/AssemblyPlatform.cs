[assembly: NeedsLinux("it starts the Pulumi engine through shell scripts")]
