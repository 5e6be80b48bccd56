[assembly: Runs(Tier.Ci, Needs.Linux)] // it packs with shell scripts, and deploys the local stack
