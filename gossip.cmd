@echo off
rem Runs the command line from a clone in cmd or PowerShell. Each call first builds what has changed.
setlocal
set "program=%~dp0src\Cli\bin\Release\net10.0\gossip.exe"
if not exist "%program%" echo building gossip: the first time this loads its packages and takes some minutes 1>&2
call dotnet build "%~dp0src\Cli" -c Release --nologo -v q -clp:NoSummary -tl:off -p:RunAnalyzers=false 1>&2 <nul
if not "%errorlevel%"=="0" goto failed
"%program%" %*
exit /b %errorlevel%

:failed
echo error: gossip was not built; that needs the .NET 10 SDK, from https://dotnet.microsoft.com/download 1>&2
exit /b 1
