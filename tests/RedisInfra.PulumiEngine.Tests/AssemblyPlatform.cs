[assembly: Runs(Needs.Linux)] // it starts the Pulumi engine through shell scripts
