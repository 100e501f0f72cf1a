@echo off
rem Succeeds if the command line in PARASIFT_ARGUMENTS names input, and it is under 32 MB; see has_small_input in start.sh.
rem Standard input counts as large, because a batch file cannot tell a file from a pipe.
setlocal disabledelayedexpansion
rem A closing parenthesis in a file name would end the list.
set WORDS=%PARASIFT_ARGUMENTS:)=#CLOSE#%
rem Delayed expansion would delete the text after an exclamation mark, including quotes. A wildcard still finds the file.
set WORDS=%WORDS:!=?%
setlocal enabledelayedexpansion
set "LIMIT=33554432"
set "TOTAL=0"
set "SKIP=the command"
for %%A in (%WORDS%) do (
    set "WORD=%%~A"
    if not defined SKIP if defined WORD call :add_argument
    if !TOTAL! geq %LIMIT% exit /b 1
    set "SKIP="
    for %%O in (-o --output --out-dir -m --model --removed --report) do if "!WORD!"=="%%O" set "SKIP=its value"
)
if %TOTAL% equ 0 exit /b 1
exit /b 0

:add_argument
rem Without quotes of its own, the word is safe inside quotes.
set "WORD=%WORD:"=%"
if not defined WORD exit /b
set "WORD=%WORD:#CLOSE#=)%"
if "%WORD%"=="-" set "TOTAL=%LIMIT%"
if "%WORD:~0,1%"=="@" set "TOTAL=%LIMIT%"
if not exist "%WORD%" exit /b
set "ATTRIBUTES="
for %%P in ("%WORD%") do set "ATTRIBUTES=%%~aP"
if not defined ATTRIBUTES exit /b
set "TREE="
set FILES="%WORD%"
if "%ATTRIBUTES:~0,1%"=="d" set TREE=/r "%WORD%"
if defined TREE set "FILES=*"
rem Sizes are capped at the limit, because arithmetic has 32 bits.
for %TREE% %%F in (%FILES%) do (
    set "BYTES=%%~zF"
    if %%~zF geq %LIMIT% set "BYTES=%LIMIT%"
    for %%X in (.gz .tgz .bz2 .xz .zst .br .zip .xlsx .docx .parquet) do if /i "%%~xF"=="%%X" set /a BYTES*=4
    set /a TOTAL+=BYTES+2048
    if !TOTAL! geq %LIMIT% exit /b
)
exit /b
