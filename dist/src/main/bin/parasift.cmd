@echo off
rem Runs Parasift from a distribution. Requires Java 17 or newer, in JAVA_HOME or on the path.
setlocal
set "JAVA=java"
if defined JAVA_HOME set "JAVA=%JAVA_HOME%\bin\java"
for %%I in ("%~dp0..") do set "HOME=%%~fI"
for %%J in ("%HOME%\lib\parasift-*.jar") do set "PROGRAM=%%J"
rem Java refuses to start with two garbage collectors, so the default applies only if the user has chosen none.
set "COLLECTOR=-XX:+UseSerialGC"
for %%V in (PARASIFT_JAVA_OPTS JAVA_OPTS JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS) do (
    if defined %%V set %%V| findstr /l "+UseG1GC +UseParallelGC +UseZGC +UseShenandoahGC +UseEpsilonGC +AggressiveHeap XX:VMOptionsFile XX:Flags @" >nul && set "COLLECTOR="
)
rem The kind of run selects the heap and compiler options; see lib/start.sh.
set "RUN="
if "%~1"=="" set "RUN=short"
for %%C in (help man completion -h --help -V --version) do if "%~1"=="%%C" set "RUN=short"
for %%C in (classify clean explain predict templates tokenize) do if "%~1"=="%%C" set "RUN=long"
if "%RUN%"=="long" set PARASIFT_ARGUMENTS=%*
if "%RUN%"=="long" call "%HOME%\lib\small-input.cmd"
if "%RUN%"=="long" if not errorlevel 1 set "RUN=short"
set "HEAP="
if defined COLLECTOR if "%RUN%"=="short" set "HEAP=-XX:MaxNewSize=32m -Xlog:gc+ergo=off:stderr"
if defined COLLECTOR if "%~1"=="train" set "HEAP=-XX:MaxNewSize=64m -XX:MinHeapFreeRatio=10 -XX:PretenureSizeThreshold=1m -Xlog:gc+ergo=off:stderr"
for %%V in (PARASIFT_JAVA_OPTS JAVA_OPTS JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS) do (
    if defined %%V set %%V| findstr /l "NewRatio MaxNewSize MinHeapFreeRatio PretenureSizeThreshold" >nul && set "HEAP="
)
set "COMPILER="
if "%RUN%"=="short" set "COMPILER=-XX:TieredStopAtLevel=1"
if "%RUN%"=="long" set "COMPILER=-XX:FreqInlineSize=60 -XX:MaxInlineLevel=6 -XX:InlineSmallCode=1000 -XX:-UseProfiledLoopPredicate -XX:Tier4BackEdgeThreshold=1000000"
for %%V in (PARASIFT_JAVA_OPTS JAVA_OPTS JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS) do (
    if defined %%V set %%V| findstr /l "XX:Tier TieredCompilation CompilationMode Xint Xcomp Inline LoopPredicate" >nul && set "COMPILER="
)
rem Java refuses to start with conflicting options for class data sharing.
set "USE_CACHE=yes"
for %%V in (PARASIFT_JAVA_OPTS JAVA_OPTS JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS) do (
    if defined %%V set %%V| findstr /l "Xshare Shared ArchiveClasses ClassList AOT XX:VMOptionsFile XX:Flags @" >nul && set "USE_CACHE="
)
set "CLASSES="
if defined USE_CACHE call "%HOME%\lib\class-cache.cmd"
rem By default, Java warns on standard output, among the results.
set "LOGGING=-Xlog:all=off:stdout -Xlog:all=warning:stderr -XX:+DisplayVMOutputToStderr"
"%JAVA%" %LOGGING% %COMPILER% %COLLECTOR% %HEAP% %CLASSES% -Dsun.misc.unsafe.memory.access=allow "-Dparasift.seeds=%HOME%\seeds" %JAVA_OPTS% %PARASIFT_JAVA_OPTS% -jar "%PROGRAM%" %*
