[assembly: NeedsLinux("it packs with shell scripts, and deploys the local stack")]
