@echo off
rem Runs Parasift from a distribution. Requires Java 25 or newer, in JAVA_HOME or on the path.
setlocal
set "JAVA=java"
if defined JAVA_HOME set "JAVA=%JAVA_HOME%\bin\java"
for %%I in ("%~dp0..") do set "HOME=%%~fI"
for %%J in ("%HOME%\lib\parasift-*.jar") do set "PROGRAM=%%J"
rem JvmOptions prints the JVM's options, one per line. The user's own must not apply to it.
setlocal
set PARASIFT_USER_OPTIONS=%JAVA_OPTS% %PARASIFT_JAVA_OPTS% %JAVA_TOOL_OPTIONS% %JDK_JAVA_OPTIONS% %_JAVA_OPTIONS%
for %%V in (JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS OPTIONS) do set "%%V="
set CHOOSE="%JAVA%" -XX:+IgnoreUnrecognizedVMOptions -Xlog:disable -XX:-UsePerfData -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Dparasift.cache=BY_JAR_FIRST "-Xbootclasspath/a:%PROGRAM%" -cp "%PROGRAM%" org.parasift.cli.launch.JvmOptions %*
rem The variable is expanded only by the inner shell, so that a quote or parenthesis in an argument cannot end the loop's list.
for /f "delims=" %%L in ('%%CHOOSE%%') do call set OPTIONS=%%OPTIONS%% "%%L"
endlocal & set OPTIONS=%OPTIONS%
"%JAVA%" %OPTIONS% "-Dparasift.seeds=%HOME%\seeds" %JAVA_OPTS% %PARASIFT_JAVA_OPTS% -jar "%PROGRAM%" %*
