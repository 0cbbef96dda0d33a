@echo off
rem Runs the command line from a clone in cmd or PowerShell. Each call first builds what has changed.
rem "gossip.cmd --compile-ahead" adds machine code, with which commands start faster; later builds keep it.
setlocal
set "program=%~dp0src\Cli\bin\Release\net11.0\gossip.exe"
if not exist "%program%" echo building gossip: the first time this loads its packages and takes a minute or two 1>&2
if "%~1"=="--compile-ahead" mkdir "%~dp0src\Cli\obj\ahead" 2>nul
set "ahead=false"
if exist "%~dp0src\Cli\obj\ahead" set "ahead=true"
rem The compilers are faster without profiling and with fewer collections. The program does not get these settings.
setlocal
set "DOTNET_TieredPGO=0"
set "DOTNET_gcConcurrent=0"
set "DOTNET_GCgen0size=0x8000000"
call dotnet build "%~dp0src\Cli" -c Release --nologo -v q -clp:NoSummary -tl:off -p:RunAnalyzers=false -p:CompileAhead=%ahead% 1>&2 <nul
if not "%errorlevel%"=="0" goto failed
endlocal
if "%~1"=="--compile-ahead" exit /b 0
"%program%" %*
exit /b %errorlevel%

:failed
echo error: gossip was not built; that needs the .NET 11 SDK, from https://dotnet.microsoft.com/download 1>&2
exit /b 1
