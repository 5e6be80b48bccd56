[assembly: Runs(Needs.Isolation)]
