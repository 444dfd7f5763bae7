<?xml version="1.0" encoding="UTF-8"?>
<ejb-jar xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0">
  <enterprise-beans>
    <message-driven>
      <ejb-name>LinkedBean</ejb-name>
      <message-destination-link>linked</message-destination-link>
    </message-driven>
  </enterprise-beans>
  <assembly-descriptor>
    <message-destination><message-destination-name>linked</message-destination-name></message-destination>
  </assembly-descriptor>
</ejb-jar>
