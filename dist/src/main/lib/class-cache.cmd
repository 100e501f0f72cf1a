@echo off
rem Sets CLASSES to the options that load the class cache for PROGRAM and JAVA, if there is one; see shared_classes in start.sh.
rem The first run creates the cache in this folder. It does so in the foreground, because a background process would inherit
rem the caller's output files and keep them locked.
setlocal
set "JDK=%JAVA_HOME%"
if not defined JDK for %%J in (java.exe) do set "JDK=%%~dp$PATH:J.."
if not exist "%JDK%\release" exit /b
set "VERSION="
for /f "usebackq tokens=1,2 delims==" %%A in ("%JDK%\release") do if "%%A"=="JAVA_RUNTIME_VERSION" set VERSION=%%B
if not defined VERSION exit /b
set "VERSION=%VERSION:"=%"
set "TYPE=jsa"
for /f "delims=.+-" %%M in ("%VERSION%") do if %%M geq 25 set "TYPE=aot"
for %%P in ("%PROGRAM%") do set "NAME=classes-%%~nP-%%~zP-%VERSION%"
set "STEM=%~dp0%NAME%"

rem The log marks an attempt, so that a failed one does not delay every run.
if not exist "%STEM%.log" call :store

rem The name includes the file's size, because a truncated file crashes Java. An empty file records a failure.
rem A batch file cannot compute the checksum that follows the size, so Java verifies the content.
set "CACHE="
for %%F in ("%STEM%-*.%TYPE%") do for %%N in ("%%~nF") do if "%%~nN"=="%NAME%-%%~zF" if not "%%~zF"=="0" set "CACHE=%%~fF"
if not defined CACHE exit /b
set OPTIONS="-XX:SharedArchiveFile=%CACHE%" -XX:+VerifySharedSpaces -Xshare:auto "-Xlog:cds*=off:stderr"
if "%TYPE%"=="aot" set OPTIONS="-XX:AOTCache=%CACHE%" -XX:+VerifySharedSpaces -XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching -XX:-AOTStubCaching "-Xlog:aot*=off,cds*=off:stderr"
endlocal & set CLASSES=%OPTIONS%
exit /b

:store
copy /y "%JDK%\release" "%STEM%.log" >nul 2>nul
if not exist "%STEM%.log" exit /b
echo parasift: preparing a faster start; this happens only once>&2
rem Later runs share the cache.
for %%V in (JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS) do set "%%V="
set "OPTION=-XX:ArchiveClassesAtExit"
if "%TYPE%"=="aot" set "OPTION=-XX:AOTCacheOutput"
mkdir "%STEM%.new" 2>nul
"%JAVA%" -XX:+UseSerialGC -cp "%PROGRAM%" org.parasift.cli.ClassCache %OPTION% "%STEM%.new" "%NAME%" ".%TYPE%" <nul >>"%STEM%.log" 2>&1
exit /b
