name: composition
description: The Redis component among a program's own resources
runtime: dotnet
