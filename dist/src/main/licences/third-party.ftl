<#--
  Lists the libraries of a shaded jar, for license-maven-plugin.

  groups/GROUP_ID.txt is appended if the jar has a library of that group. It holds what the libraries' own jars lack: a licence
  text, a copyright line, or the notice of code that they include. Copy these from the library's sources.
-->
Third-party libraries

The licence files that a library ships are next to this file, under its artifact ID. Notices that it does not ship follow
the list. The text of Apache-2.0 is in Parasift's LICENSE. The notices of Parasift's data are under parasift-*.
<#assign groups = []>
<#list dependencyMap as entry>
<#assign library = entry.getKey()>
<#if !groups?seq_contains(library.groupId)><#assign groups += [library.groupId]></#if>

${library.groupId}:${library.artifactId}:${library.version}
Licence: ${entry.getValue()?join(", ")}
<#if library.url??>
${library.url}
</#if>
</#list>
<#list groups as group>
<#assign notice = .get_optional_template("groups/${group}.txt", {"parse": false, "encoding": "UTF-8"})>
<#if notice.exists>

================================================================================
<@notice.include/>
</#if>
</#list>
