<cib validate-with="pacemaker-3.7" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="no-fencing" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="alice"/>
      <node id="2" uname="bob"/>
    </nodes>
    <resources>
      <clone id="ms_drbd">
        <meta_attributes id="clone-options">
          <nvpair id="promotable" name="promotable" value="true"/>
          <nvpair id="notify" name="notify" value="true"/>
        </meta_attributes>
        <primitive id="drbd" class="ocf" provider="linbit" type="drbd"/>
      </clone>
      <group id="group_pgsql">
        <primitive id="filesystem" class="ocf" provider="heartbeat" type="Filesystem"/>
        <primitive id="pgsql" class="ocf" provider="futago" type="pgsql"/>
      </group>
    </resources>
    <constraints>
      <rsc_colocation id="together" score="INFINITY" rsc="group_pgsql" with-rsc="ms_drbd" with-rsc-role="Promoted"/>
      <rsc_order id="order" first="ms_drbd" first-action="promote" then="group_pgsql" then-action="start"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="defaults">
        <nvpair id="stickiness" name="resource-stickiness" value="INFINITY"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status/>
</cib>
