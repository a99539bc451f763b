<?xml version="1.0"?>
<!DOCTYPE resource-agent SYSTEM "ra-api-1.dtd">
<!-- Written by Futago, the same on both nodes. To undo: futago remove. -->
<resource-agent name="pgsql" version="1.0">
  <version>1.0</version>
  <longdesc lang="en">
    Runs one PostgreSQL server as the user postgres. The monitor fails only if a restart can cure the cause.
  </longdesc>
  <shortdesc lang="en">Manages a PostgreSQL server</shortdesc>
  <parameters>
    <parameter name="bindir" required="1">
      <longdesc lang="en">The directory that contains pg_ctl, psql and pg_isready.</longdesc>
      <shortdesc lang="en">Program directory</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="pgdata" required="1" unique="1">
      <longdesc lang="en">The data directory, which also contains postgresql.conf.</longdesc>
      <shortdesc lang="en">Data directory</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="pgport">
      <longdesc lang="en">The port that the server listens on.</longdesc>
      <shortdesc lang="en">Port</shortdesc>
      <content type="integer" default="5432"/>
    </parameter>
    <parameter name="start_opt">
      <longdesc lang="en">Further options for the postgres command.</longdesc>
      <shortdesc lang="en">Server options</shortdesc>
      <content type="string" default=""/>
    </parameter>
  </parameters>
  <actions>
    <action name="start" timeout="3600s"/>
    <action name="stop" timeout="120s"/>
    <action name="monitor" timeout="300s" interval="1s" depth="0"/>
    <action name="validate-all" timeout="20s"/>
    <action name="meta-data" timeout="5s"/>
  </actions>
</resource-agent>
