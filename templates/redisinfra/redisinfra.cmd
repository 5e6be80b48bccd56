@echo off
rem Runs the CLI version that .config/dotnet-tools.json pins. Example: .\redisinfra up --stack dev
dotnet tool exec --yes redisinfra -- %*
exit /b %errorlevel%
