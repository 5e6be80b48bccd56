// Each case takes its own ports from Support/Ports.cs and its own directory.
[assembly: Independent]
[assembly: NeedsLinux("it runs the node scripts")]
