[assembly: Isolated]
