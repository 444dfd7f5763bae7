<?xml version="1.0" encoding="UTF-8"?>
<!-- Payara Micro keeps persistent EJB timers and JCache in Hazelcast. This one joins no cluster, and only this machine can reach it. -->
<hazelcast xmlns="http://www.hazelcast.com/schema/config">
  <properties>
    <property name="hazelcast.socket.bind.any">false</property>
    <property name="hazelcast.phone.home.enabled">false</property>
  </properties>
  <network>
    <port auto-increment="true">6900</port>
    <interfaces enabled="true"><interface>127.0.0.1</interface></interfaces>
    <join>
      <auto-detection enabled="false"/>
      <multicast enabled="false"/>
    </join>
  </network>
</hazelcast>
