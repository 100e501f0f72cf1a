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
rem Keeps the heap small during training; see lib/start.sh.
set "HEAP="
if defined COLLECTOR if "%~1"=="train" set "HEAP=-XX:MaxNewSize=64m -XX:MinHeapFreeRatio=10 -XX:PretenureSizeThreshold=1m -Xlog:gc+ergo=off"
rem Shortens compilation; see lib/start.sh.
set "COMPILER="
for %%C in (classify clean explain predict templates) do if "%~1"=="%%C" set "COMPILER=-XX:FreqInlineSize=60 -XX:MaxInlineLevel=6 -XX:InlineSmallCode=1000 -XX:-UseProfiledLoopPredicate -XX:Tier4BackEdgeThreshold=1000000"
"%JAVA%" %COMPILER% %COLLECTOR% %HEAP% -Dsun.misc.unsafe.memory.access=allow "-Dparasift.seeds=%HOME%\seeds" %JAVA_OPTS% %PARASIFT_JAVA_OPTS% -jar "%PROGRAM%" %*
