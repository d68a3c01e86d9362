<!-- SPDX-License-Identifier: GPL-2.0-or-later -->
<!-- The alert for a database named "mysql", for cibadmin. "mmm_config alerts" makes it for any name. -->
<alert id="mmm" path="/usr/lib/mmm-ha/mmm_alert">
  <select>
    <select_nodes/>
    <select_resources/>
    <select_attributes>
      <attribute id="mmm-alert-state" name="mmm-state-mysql"/>
      <attribute id="mmm-alert-reason" name="mmm-reason-mysql"/>
      <attribute id="mmm-alert-checks" name="mmm-checks-mysql"/>
      <attribute id="mmm-alert-refusal" name="mmm-refusal-mysql"/>
      <attribute id="mmm-alert-waiting" name="mmm-waiting-mysql"/>
      <attribute id="mmm-alert-alone" name="mmm-alone-mysql"/>
      <attribute id="mmm-alert-doubts" name="mmm-doubts-mysql"/>
    </select_attributes>
  </select>
</alert>
