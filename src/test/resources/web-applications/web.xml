<?xml version="1.0" encoding="UTF-8"?>
<web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
  <response-character-encoding>UTF-8</response-character-encoding>
  <security-constraint>
    <web-resource-collection>
      <web-resource-name>closed to everybody</web-resource-name>
      <url-pattern>/api/gehälter</url-pattern>
      <url-pattern>/api/admin/*</url-pattern>
      <url-pattern>/echo/admin/*</url-pattern>
    </web-resource-collection>
    <auth-constraint/>
  </security-constraint>
  <error-page><error-code>410</error-code><location>/echo/gone%20away?q=a%40b</location></error-page>
</web-app>
