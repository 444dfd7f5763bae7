<?xml version="1.0" encoding="UTF-8"?>

<server xmlns="urn:jboss:domain:community:20.0">
    <extensions>
        <extension module="dev.lockstep.host"/>
        <extension module="org.jboss.as.clustering.infinispan"/>
        <extension module="org.jboss.as.connector"/>
        <extension module="org.jboss.as.deployment-scanner"/>
        <extension module="org.jboss.as.ee"/>
        <extension module="org.jboss.as.ejb3"/>
        <extension module="org.jboss.as.jaxrs"/>
        <extension module="org.jboss.as.jmx"/>
        <extension module="org.jboss.as.jpa"/>
        <extension module="org.jboss.as.jsf"/>
        <extension module="org.jboss.as.logging"/>
        <extension module="org.jboss.as.mail"/>
        <extension module="org.jboss.as.naming"/>
        <extension module="org.jboss.as.remoting"/>
        <extension module="org.jboss.as.transactions"/>
        <extension module="org.jboss.as.weld"/>
        <extension module="org.wildfly.extension.bean-validation"/>
        <extension module="org.wildfly.extension.clustering.ejb"/>
        <extension module="org.wildfly.extension.core-management"/>
        <extension module="org.wildfly.extension.discovery"/>
        <extension module="org.wildfly.extension.ee-security"/>
        <extension module="org.wildfly.extension.elytron"/>
        <extension module="org.wildfly.extension.health"/>
        <extension module="org.wildfly.extension.io"/>
        <extension module="org.wildfly.extension.microprofile.config-smallrye"/>
        <extension module="org.wildfly.extension.microprofile.health-smallrye"/>
        <extension module="org.wildfly.extension.microprofile.jwt-smallrye"/>
        <extension module="org.wildfly.extension.microprofile.openapi-smallrye"/>
        <extension module="org.wildfly.extension.request-controller"/>
        <extension module="org.wildfly.extension.security.manager"/>
        <extension module="org.wildfly.extension.undertow"/>
    </extensions>
    <system-properties>
        <property name="org.eclipse.parsson.maxParsingLimit" value="${org.eclipse.parsson.maxParsingLimit:2147483647}"/>
    </system-properties>
    <management>
        <audit-log>
            <formatters>
                <json-formatter name="json-formatter"/>
            </formatters>
            <handlers>
                <file-handler name="file" formatter="json-formatter" path="audit-log.log" relative-to="jboss.server.data.dir"/>
            </handlers>
            <logger log-boot="true" log-read-only="false" enabled="false">
                <handlers>
                    <handler name="file"/>
                </handlers>
            </logger>
        </audit-log>
        <management-interfaces>
            <http-interface http-authentication-factory="management-http-authentication" console-enabled="false">
                <http-upgrade enabled="true" sasl-authentication-factory="management-sasl-authentication"/>
                <socket-binding http="management-http"/>
            </http-interface>
        </management-interfaces>
        <access-control provider="simple">
            <role-mapping>
                <role name="SuperUser">
                    <include>
                        <user name="$local"/>
                    </include>
                </role>
            </role-mapping>
        </access-control>
    </management>
    <profile>
        <subsystem xmlns="urn:jboss:domain:logging:8.0">
            <console-handler name="CONSOLE">
                <level name="${launcher.text-log:INFO}"/>
                <filter-spec value="not(match(&quot;^(MSC000001|WFLYCTL0013).*lockstep.war...?component.(DatabaseMigration|SecurityStart).START&quot;))"/>
                <formatter>
                    <named-formatter name="COLOR-PATTERN"/>
                </formatter>
            </console-handler>
            <console-handler name="JSON">
                <level name="${launcher.json-log:OFF}"/>
                <formatter>
                    <named-formatter name="JSON"/>
                </formatter>
            </console-handler>
            <size-rotating-file-handler name="LOG" autoflush="true">
                <formatter>
                    <named-formatter name="PATTERN"/>
                </formatter>
                <file relative-to="jboss.server.log.dir" path="server.log"/>
                <rotate-size value="50m"/>
                <max-backup-index value="5"/>
                <append value="true"/>
            </size-rotating-file-handler>
            <logger category="com.arjuna">
                <level name="WARN"/>
            </logger>
            <logger category="com.networknt.schema">
                <level name="WARN"/>
            </logger>
            <logger category="io.jaegertracing.Configuration">
                <level name="WARN"/>
            </logger>
            <logger category="org.jboss.as.config">
                <level name="DEBUG"/>
            </logger>
            <logger category="sun.rmi">
                <level name="WARN"/>
            </logger>
            <logger category="org.flywaydb">
                <level name="WARN"/>
            </logger>
            <logger category="org.hibernate">
                <level name="WARN"/>
            </logger>
            <logger category="org.infinispan">
                <level name="WARN"/>
            </logger>
            <logger category="org.jboss">
                <level name="WARN"/>
            </logger>
            <logger category="org.jipijapa">
                <level name="WARN"/>
            </logger>
            <logger category="org.wildfly">
                <level name="WARN"/>
            </logger>
            <logger category="org.jboss.as.server.deployment">
                <filter-spec value="not(match(&quot;WFLYSRV0273.*micrometer&quot;))"/>
            </logger>
            <logger category="org.jboss.as.dependency.private">
                <level name="WARN"/>
                <filter-spec value="not(match(&quot;deployment.lockstep.war&quot;))"/>
            </logger>
            <logger category="org.wildfly.extension.elytron">
                <level name="WARN"/>
                <filter-spec value="not(match(&quot;WFLYELY0(0023|1084).*(none.p12|application.keystore)&quot;))"/>
            </logger>
            <logger category="org.jboss.as.ejb3.invocation">
                <level name="WARN"/>
                <filter-spec value="lockstepRepetitions"/>
            </logger>
            <logger category="org.hibernate.engine.jdbc.spi.SqlExceptionHelper">
                <level name="WARN"/>
                <filter-spec value="lockstepRepetitions"/>
            </logger>
            <logger category="org.jboss.jca.core.connectionmanager.pool.strategy.OnePool">
                <level name="WARN"/>
                <filter-spec value="lockstepRepetitions"/>
            </logger>
            <logger category="org.jboss.jca.core.connectionmanager.listener.TxConnectionListener">
                <level name="WARN"/>
                <filter-spec value="lockstepRepetitions"/>
            </logger>
            <logger category="org.jboss.jca.core.connectionmanager.TxConnectionManager">
                <level name="WARN"/>
                <filter-spec value="lockstepRepetitions"/>
            </logger>
            <logger category="org.jboss.jca.adapters.jdbc.local.LocalManagedConnectionFactory">
                <level name="WARN"/>
                <filter-spec value="lockstepRepetitions"/>
            </logger>
            <root-logger>
                <level name="INFO"/>
                <handlers>
                    <handler name="CONSOLE"/>
                    <handler name="LOG"/>
                    <handler name="JSON"/>
                </handlers>
            </root-logger>
            <formatter name="PATTERN">
                <pattern-formatter pattern="%d{yyyy-MM-dd HH:mm:ss,SSS} %-5p [%c] (%t) %s%e%n"/>
            </formatter>
            <formatter name="COLOR-PATTERN">
                <pattern-formatter pattern="%K{level}%d{HH:mm:ss,SSS} %-5p [%c] (%t) %s%e%n"/>
            </formatter>
            <formatter name="JSON">
                <json-formatter>
                    <exception-output-type value="formatted"/>
                </json-formatter>
            </formatter>
            <filter name="lockstepRepetitions" class="dev.lockstep.host.RepetitionFilter" module="dev.lockstep.host"/>
        </subsystem>
        <subsystem xmlns="urn:jboss:domain:bean-validation:1.0"/>
        <subsystem xmlns="urn:jboss:domain:core-management:1.0"/>
        <subsystem xmlns="urn:jboss:domain:datasources:7.2">
            <datasources>
                <datasource jndi-name="java:/jdbc/lockstep" pool-name="LockstepDS" use-ccm="false" mcp="org.jboss.jca.core.connectionmanager.pool.mcp.SemaphoreArrayListManagedConnectionPool" statistics-enabled="true">
                    <connection-url>${lockstep.pg.url:jdbc:postgresql://${lockstep.pg.host:${env.PG_HOST:localhost}}:${lockstep.pg.port:${env.PG_PORT:5432}}/${lockstep.pg.database:${env.PG_DATABASE:${env.PG_DB:postgres}}}}</connection-url>
                    <driver-class>${launcher.driver:org.postgresql.Driver}</driver-class>
                    <connection-property name="ApplicationName">
                        lockstep
                    </connection-property>
                    <connection-property name="connectTimeout">
                        5
                    </connection-property>
                    <connection-property name="tcpKeepAlive">
                        true
                    </connection-property>
                    <connection-property name="targetServerType">
                        primary
                    </connection-property>
                    <connection-property name="loginTimeout">
                        10
                    </connection-property>
                    <connection-property name="loadBalanceHosts">
                        true
                    </connection-property>
                    <connection-property name="socketTimeout">
                        ${lockstep.pg.response-timeout-s:30}
                    </connection-property>
                    <connection-property name="prepareThreshold">
                        ${lockstep.pg.prepare-threshold:3}
                    </connection-property>
                    <connection-property name="options">
                        -c statement_timeout=${lockstep.statement-timeout-ms:${env.QUEEN_STMT_TIMEOUT_MS:29000}} -c lock_timeout=25000 -c idle_in_transaction_session_timeout=120000
                    </connection-property>
                    <driver>lockstep-postgresql</driver>
                    <transaction-isolation>TRANSACTION_READ_COMMITTED</transaction-isolation>
                    <pool>
                        <min-pool-size>0</min-pool-size>
                        <max-pool-size>${lockstep.pool.max:${env.DB_POOL_SIZE:32}}</max-pool-size>
                        <flush-strategy>IdleConnections</flush-strategy>
                    </pool>
                    <security user-name="${lockstep.pg.user:${env.PG_USER:postgres}}" password="${lockstep.pg.password:${env.PG_PASSWORD:postgres}}"/>
                    <validation>
                        <valid-connection-checker class-name="org.jboss.jca.adapters.jdbc.extensions.postgres.PostgreSQLValidConnectionChecker"/>
                        <background-validation>true</background-validation>
                        <background-validation-millis>10000</background-validation-millis>
                        <exception-sorter class-name="org.jboss.jca.adapters.jdbc.extensions.mysql.MySQLExceptionSorter"/>
                    </validation>
                    <timeout>
                        <blocking-timeout-millis>5000</blocking-timeout-millis>
                        <idle-timeout-minutes>5</idle-timeout-minutes>
                    </timeout>
                    <statement>
                        <prepared-statement-cache-size>0</prepared-statement-cache-size>
                    </statement>
                </datasource>
                <drivers>
                    <driver name="lockstep-postgresql" module="dev.lockstep.postgresql">
                        <driver-class>org.postgresql.Driver</driver-class>
                    </driver>
                </drivers>
            </datasources>
        </subsystem>
        <subsystem xmlns="urn:jboss:domain:deployment-scanner:2.0">
            <deployment-scanner path="deployments" relative-to="jboss.server.base.dir" scan-enabled="${deployment-scan.enabled:true}" scan-interval="0" deployment-timeout="${launcher.start-timeout:300}" runtime-failure-causes-rollback="${jboss.deployment.scanner.rollback.on.failure:false}"/>
        </subsystem>
        <subsystem xmlns="urn:jboss:domain:discovery:1.0"/>
        <subsystem xmlns="urn:jboss:domain:distributable-ejb:community:2.0">
            <bean-management default="default">
                <infinispan-bean-management name="default" max-active-beans="10000" cache-container="ejb" cache="passivation"/>
            </bean-management>
            <local-client-mappings-registry/>
            <infinispan-timer-management name="persistent" cache-container="ejb" cache="persistent"/>
            <infinispan-timer-management name="transient" cache-container="ejb" cache="transient"/>
        </subsystem>
        <subsystem xmlns="urn:jboss:domain:ee:6.0">
            <spec-descriptor-property-replacement>false</spec-descriptor-property-replacement>
            <concurrent>
                <context-services>
                    <context-service name="default" jndi-name="java:jboss/ee/concurrency/context/default"/>
                </context-services>
                <managed-thread-factories>
                    <managed-thread-factory name="default" jndi-name="java:jboss/ee/concurrency/factory/default" context-service="default"/>
                </managed-thread-factories>
                <managed-executor-services>
                    <managed-executor-service name="default" jndi-name="java:jboss/ee/concurrency/executor/default" context-service="default" hung-task-termination-period="0" hung-task-threshold="60000" keepalive-time="5000"/>
                </managed-executor-services>
                <managed-scheduled-executor-services>
                    <managed-scheduled-executor-service name="default" jndi-name="java:jboss/ee/concurrency/scheduler/default" context-service="default" hung-task-termination-period="0" hung-task-threshold="60000" keepalive-time="3000"/>
                </managed-scheduled-executor-services>
            </concurrent>
            <default-bindings context-service="java:jboss/ee/concurrency/context/default" datasource="java:/jdbc/lockstep" managed-executor-service="java:jboss/ee/concurrency/executor/default" managed-scheduled-executor-service="java:jboss/ee/concurrency/scheduler/default" managed-thread-factory="java:jboss/ee/concurrency/factory/default"/>
        </subsystem>
        <subsystem xmlns="urn:jboss:domain:ee-security:1.0"/>
        <subsystem xmlns="urn:jboss:domain:ejb3:10.0">
            <session-bean>
                <stateless>
                    <bean-instance-pool-ref pool-name="slsb-strict-max-pool"/>
                </stateless>
                <stateful default-access-timeout="5000" cache-ref="simple" passivation-disabled-cache-ref="simple"/>
                <singleton default-access-timeout="5000"/>
            </session-bean>
            <pools>
                <bean-instance-pools>
                    <strict-max-pool name="slsb-strict-max-pool" derive-size="from-worker-pools" instance-acquisition-timeout="5" instance-acquisition-timeout-unit="MINUTES"/>
                </bean-instance-pools>
            </pools>
            <caches>
                <simple-cache name="simple"/>
                <distributable-cache name="distributable"/>
            </caches>
            <async thread-pool-name="default"/>
            <timer-service thread-pool-name="default" default-data-store="default-file-store">
                <data-stores>
                    <file-data-store name="default-file-store" path="timer-service-data" relative-to="jboss.server.data.dir"/>
                </data-stores>
            </timer-service>
            <thread-pools>
                <thread-pool name="default">
                    <max-threads count="10"/>
                    <keepalive-time time="60" unit="seconds"/>
                </thread-pool>
            </thread-pools>
            <default-security-domain value="other"/>
            <application-security-domains>
                <application-security-domain name="other" security-domain="ApplicationDomain"/>
            </application-security-domains>
            <default-missing-method-permissions-deny-access value="true"/>
            <statistics enabled="${wildfly.ejb3.statistics-enabled:${wildfly.statistics-enabled:false}}"/>
            <log-system-exceptions value="true"/>
        </subsystem>
        <subsystem xmlns="urn:wildfly:elytron:community:18.0" final-providers="combined-providers" disallowed-providers="OracleUcrypto">
            <providers>
                <aggregate-providers name="combined-providers">
                    <providers name="elytron"/>
                    <providers name="openssl"/>
                </aggregate-providers>
                <provider-loader name="elytron" module="org.wildfly.security.elytron"/>
                <provider-loader name="openssl" module="org.wildfly.openssl"/>
            </providers>
            <audit-logging>
                <file-audit-log name="local-audit" path="audit.log" relative-to="jboss.server.log.dir" format="JSON"/>
            </audit-logging>
            <security-domains>
                <security-domain name="ApplicationDomain" default-realm="ApplicationRealm" permission-mapper="default-permission-mapper">
                    <realm name="ApplicationRealm" role-decoder="groups-to-roles"/>
                    <realm name="local"/>
                </security-domain>
                <security-domain name="ManagementDomain" default-realm="ManagementRealm" permission-mapper="default-permission-mapper">
                    <realm name="ManagementRealm" role-decoder="groups-to-roles"/>
                    <realm name="local" role-mapper="super-user-mapper"/>
                </security-domain>
            </security-domains>
            <security-realms>
                <identity-realm name="local" identity="$local"/>
                <properties-realm name="ApplicationRealm">
                    <users-properties path="application-users.properties" relative-to="jboss.server.config.dir" digest-realm-name="ApplicationRealm"/>
                    <groups-properties path="application-roles.properties" relative-to="jboss.server.config.dir"/>
                </properties-realm>
                <properties-realm name="ManagementRealm">
                    <users-properties path="mgmt-users.properties" relative-to="jboss.server.config.dir" digest-realm-name="ManagementRealm"/>
                    <groups-properties path="mgmt-groups.properties" relative-to="jboss.server.config.dir"/>
                </properties-realm>
            </security-realms>
            <mappers>
                <simple-permission-mapper name="default-permission-mapper" mapping-mode="first">
                    <permission-mapping>
                        <principal name="anonymous"/>
                        <permission-set name="default-permissions"/>
                    </permission-mapping>
                    <permission-mapping match-all="true">
                        <permission-set name="login-permission"/>
                        <permission-set name="default-permissions"/>
                    </permission-mapping>
                </simple-permission-mapper>
                <constant-realm-mapper name="local" realm-name="local"/>
                <simple-role-decoder name="groups-to-roles" attribute="groups"/>
                <constant-role-mapper name="super-user-mapper">
                    <role name="SuperUser"/>
                </constant-role-mapper>
            </mappers>
            <permission-sets>
                <permission-set name="login-permission">
                    <permission class-name="org.wildfly.security.auth.permission.LoginPermission"/>
                </permission-set>
                <permission-set name="default-permissions">
                    <permission class-name="org.wildfly.transaction.client.RemoteTransactionPermission" module="org.wildfly.transaction.client"/>
                    <permission class-name="org.jboss.ejb.client.RemoteEJBPermission" module="org.jboss.ejb-client"/>
                </permission-set>
            </permission-sets>
            <http>
                <http-authentication-factory name="application-http-authentication" security-domain="ApplicationDomain" http-server-mechanism-factory="global">
                    <mechanism-configuration>
                        <mechanism mechanism-name="BASIC">
                            <mechanism-realm realm-name="ApplicationRealm"/>
                        </mechanism>
                    </mechanism-configuration>
                </http-authentication-factory>
                <http-authentication-factory name="management-http-authentication" security-domain="ManagementDomain" http-server-mechanism-factory="global">
                    <mechanism-configuration>
                        <mechanism mechanism-name="DIGEST">
                            <mechanism-realm realm-name="ManagementRealm"/>
                        </mechanism>
                    </mechanism-configuration>
                </http-authentication-factory>
                <provider-http-server-mechanism-factory name="global"/>
            </http>
            <sasl>
                <sasl-authentication-factory name="application-sasl-authentication" sasl-server-factory="configured" security-domain="ApplicationDomain">
                    <mechanism-configuration>
                        <mechanism mechanism-name="JBOSS-LOCAL-USER" realm-mapper="local"/>
                        <mechanism mechanism-name="DIGEST-MD5">
                            <mechanism-realm realm-name="ApplicationRealm"/>
                        </mechanism>
                    </mechanism-configuration>
                </sasl-authentication-factory>
                <sasl-authentication-factory name="management-sasl-authentication" sasl-server-factory="configured" security-domain="ManagementDomain">
                    <mechanism-configuration>
                        <mechanism mechanism-name="JBOSS-LOCAL-USER" realm-mapper="local"/>
                        <mechanism mechanism-name="DIGEST-MD5">
                            <mechanism-realm realm-name="ManagementRealm"/>
                        </mechanism>
                    </mechanism-configuration>
                </sasl-authentication-factory>
                <configurable-sasl-server-factory name="configured" sasl-server-factory="elytron">
                    <properties>
                        <property name="wildfly.sasl.local-user.default-user" value="$local"/>
                        <property name="wildfly.sasl.local-user.challenge-path" value="${jboss.server.temp.dir}/auth"/>
                    </properties>
                </configurable-sasl-server-factory>
                <mechanism-provider-filtering-sasl-server-factory name="elytron" sasl-server-factory="global">
                    <filters>
                        <filter provider-name="WildFlyElytron"/>
                    </filters>
                </mechanism-provider-filtering-sasl-server-factory>
                <provider-sasl-server-factory name="global"/>
            </sasl>
            <tls>
                <key-stores>
                    <key-store name="applicationKS">
                        <credential-reference clear-text="password"/>
                        <implementation type="JKS"/>
                        <file path="application.keystore" relative-to="jboss.server.config.dir"/>
                    </key-store>
                    <key-store name="lockstep">
                        <credential-reference clear-text="${lockstep.tls.password:none}"/>
                        <implementation type="PKCS12"/>
                        <file path="${launcher.key-store:none.p12}"/>
                    </key-store>
                </key-stores>
                <key-managers>
                    <key-manager name="applicationKM" key-store="applicationKS" generate-self-signed-certificate-host="localhost">
                        <credential-reference clear-text="password"/>
                    </key-manager>
                    <key-manager name="lockstep" key-store="lockstep">
                        <credential-reference clear-text="${lockstep.tls.password:none}"/>
                    </key-manager>
                </key-managers>
                <server-ssl-contexts>
                    <server-ssl-context name="applicationSSC" key-manager="applicationKM"/>
                    <server-ssl-context name="lockstep" cipher-suite-names="TLS_AES_256_GCM_SHA384:TLS_CHACHA20_POLY1305_SHA256:TLS_AES_128_GCM_SHA256" protocols="TLSv1.3 TLSv1.2" key-manager="lockstep"/>
                </server-ssl-contexts>
            </tls>
            <policy name="jacc">
                <jacc-policy/>
            </policy>
        </subsystem>
        <subsystem xmlns="urn:wildfly:health:1.0" security-enabled="false"/>
        <subsystem xmlns="urn:jboss:domain:infinispan:15.0">
            <cache-container name="hibernate" modules="org.infinispan.hibernate-cache" marshaller="JBOSS">
                <local-cache name="entity">
                    <heap-memory size="10000"/>
                    <expiration max-idle="100000"/>
                </local-cache>
                <local-cache name="local-query">
                    <heap-memory size="10000"/>
                    <expiration max-idle="100000"/>
                </local-cache>
                <local-cache name="timestamps">
                    <expiration interval="0"/>
                </local-cache>
                <local-cache name="pending-puts">
                    <expiration max-idle="60000"/>
                </local-cache>
            </cache-container>
            <cache-container name="ejb" default-cache="passivation" aliases="sfsb" modules="org.wildfly.clustering.ejb.infinispan" marshaller="PROTOSTREAM">
                <local-cache name="passivation">
                    <expiration interval="0"/>
                    <file-store passivation="true"/>
                </local-cache>
                <local-cache name="persistent">
                    <locking isolation="REPEATABLE_READ"/>
                    <transaction mode="BATCH"/>
                    <expiration interval="0"/>
                    <file-store preload="true"/>
                </local-cache>
                <local-cache name="transient">
                    <locking isolation="REPEATABLE_READ"/>
                    <transaction mode="BATCH"/>
                    <expiration interval="0"/>
                    <file-store passivation="true" purge="true"/>
                </local-cache>
            </cache-container>
        </subsystem>
        <subsystem xmlns="urn:jboss:domain:io:4.0" default-worker="default">
            <worker name="default" io-threads="1"/>
            <worker name="lockstep" io-threads="${lockstep.io-threads:1}" task-max-threads="${lockstep.http-threads:64}"/>
        </subsystem>
        <subsystem xmlns="urn:jboss:domain:jaxrs:5.0"/>
        <subsystem xmlns="urn:jboss:domain:jca:6.0">
            <archive-validation enabled="true" fail-on-error="true" fail-on-warn="false"/>
            <bean-validation enabled="true"/>
            <default-workmanager>
                <short-running-threads>
                    <core-threads count="50"/>
                    <queue-length count="50"/>
                    <max-threads count="50"/>
                    <keepalive-time time="10" unit="seconds"/>
                </short-running-threads>
                <long-running-threads>
                    <core-threads count="50"/>
                    <queue-length count="50"/>
                    <max-threads count="50"/>
                    <keepalive-time time="10" unit="seconds"/>
                </long-running-threads>
            </default-workmanager>
            <cached-connection-manager/>
        </subsystem>
        <subsystem xmlns="urn:jboss:domain:jmx:1.3">
            <expose-resolved-model/>
            <expose-expression-model/>
            <remoting-connector/>
        </subsystem>
        <subsystem xmlns="urn:jboss:domain:jpa:1.1">
            <jpa default-extended-persistence-inheritance="DEEP"/>
        </subsystem>
        <subsystem xmlns="urn:jboss:domain:jsf:1.1"/>
        <subsystem xmlns="urn:lockstep:host:1.0" max-body-bytes="${lockstep.application.max-body-bytes:67108864}"/>
        <subsystem xmlns="urn:jboss:domain:mail:4.0">
            <mail-session name="default" jndi-name="java:jboss/mail/Default">
                <smtp-server outbound-socket-binding-ref="mail-smtp"/>
            </mail-session>
        </subsystem>
        <subsystem xmlns="urn:wildfly:microprofile-config-smallrye:2.0"/>
        <subsystem xmlns="urn:wildfly:microprofile-health-smallrye:3.0" security-enabled="false" empty-liveness-checks-status="${env.MP_HEALTH_EMPTY_LIVENESS_CHECKS_STATUS:UP}" empty-readiness-checks-status="${env.MP_HEALTH_EMPTY_READINESS_CHECKS_STATUS:UP}" empty-startup-checks-status="${env.MP_HEALTH_EMPTY_STARTUP_CHECKS_STATUS:UP}"/>
        <subsystem xmlns="urn:wildfly:microprofile-jwt-smallrye:1.0"/>
        <subsystem xmlns="urn:wildfly:microprofile-openapi-smallrye:1.0"/>
        <subsystem xmlns="urn:jboss:domain:naming:2.0">
            <bindings>
                <lookup name="java:jboss/datasources/LockstepDS" lookup="java:/jdbc/lockstep"/>
            </bindings>
        </subsystem>
        <subsystem xmlns="urn:jboss:domain:remoting:8.0">
            <endpoint worker="default"/>
        </subsystem>
        <subsystem xmlns="urn:jboss:domain:request-controller:1.0"/>
        <subsystem xmlns="urn:jboss:domain:security-manager:1.0">
            <deployment-permissions>
                <maximum-set>
                    <permission class="java.security.AllPermission"/>
                </maximum-set>
            </deployment-permissions>
        </subsystem>
        <subsystem xmlns="urn:jboss:domain:transactions:6.0">
            <core-environment node-identifier="${jboss.tx.node.id:lockstep}">
                <process-id>
                    <uuid/>
                </process-id>
            </core-environment>
            <recovery-environment socket-binding="txn-recovery-environment" status-socket-binding="txn-status-manager"/>
            <coordinator-environment statistics-enabled="${wildfly.transactions.statistics-enabled:${wildfly.statistics-enabled:false}}" default-timeout="60"/>
            <object-store path="tx-object-store" relative-to="jboss.server.data.dir"/>
        </subsystem>
        <subsystem xmlns="urn:jboss:domain:undertow:community:14.0" default-virtual-host="lockstep" default-servlet-container="default" default-server="lockstep" statistics-enabled="${wildfly.undertow.statistics-enabled:${wildfly.statistics-enabled:false}}">
            <byte-buffer-pool name="default"/>
            <byte-buffer-pool name="lockstep" max-pool-size="128"/>
            <buffer-cache name="default"/>
            <server name="default-server">
                <host name="default-host" alias="localhost">
                    <http-invoker http-authentication-factory="application-http-authentication"/>
                </host>
            </server>
            <server name="lockstep" default-host="lockstep">
                <http-listener name="lockstep" socket-binding="lockstep" worker="lockstep" buffer-pool="lockstep" enabled="${launcher.http:true}" max-header-size="262144" max-post-size="0" allow-encoded-slash="true" decode-url="false" request-parse-timeout="10000" allow-unescaped-characters-in-url="true" read-timeout="0" write-timeout="15000" enable-http2="false"/>
                <https-listener name="lockstep-tls" socket-binding="lockstep" worker="lockstep" buffer-pool="lockstep" enabled="${launcher.https:false}" max-header-size="262144" max-post-size="0" allow-encoded-slash="true" decode-url="false" request-parse-timeout="10000" allow-unescaped-characters-in-url="true" read-timeout="0" write-timeout="15000" ssl-context="lockstep" enable-http2="false"/>
                <host name="lockstep" default-web-module="none.war">
                    <location name="/" handler="lockstep-starting">
                        <filter-ref name="lockstep-starting"/>
                    </location>
                    <filter-ref name="lockstep-contexts"/>
                </host>
            </server>
            <servlet-container name="default">
                <jsp-config/>
                <websockets/>
            </servlet-container>
            <handlers>
                <file name="lockstep-starting" path="${jboss.home.dir}/modules/dev/lockstep"/>
            </handlers>
            <filters>
                <filter name="lockstep-contexts" class-name="dev.lockstep.host.ContextRouter" module="dev.lockstep.host"/>
                <expression-filter name="lockstep-starting" expression="header(header='Retry-After', value='2'); error-file(file='${jboss.home.dir}/modules/dev/lockstep/starting.json', response-codes={503}); response-code(503)"/>
            </filters>
            <application-security-domains>
                <application-security-domain name="other" security-domain="ApplicationDomain"/>
                <application-security-domain name="lockstep-jakarta-security" security-domain="ApplicationDomain" integrated-jaspi="false"/>
            </application-security-domains>
        </subsystem>
        <subsystem xmlns="urn:jboss:domain:weld:5.0"/>
    </profile>
    <interfaces>
        <interface name="lockstep">
            <inet-address value="${lockstep.bind-address:${env.QUEEN_BIND_ADDR:127.0.0.1}}"/>
        </interface>
        <interface name="management">
            <inet-address value="${jboss.bind.address.management:${lockstep.management-bind-address:127.0.0.1}}"/>
        </interface>
        <interface name="public">
            <inet-address value="${jboss.bind.address:127.0.0.1}"/>
        </interface>
    </interfaces>
    <socket-binding-group name="standard-sockets" default-interface="public" port-offset="${jboss.socket.binding.port-offset:0}">
        <socket-binding name="ajp" port="${jboss.ajp.port:8009}"/>
        <socket-binding name="http" port="${jboss.http.port:8080}"/>
        <socket-binding name="https" port="${jboss.https.port:8443}"/>
        <socket-binding name="lockstep" interface="lockstep" port="${lockstep.port:${env.PORT:6632}}"/>
        <socket-binding name="management-http" interface="management" port="${jboss.management.http.port:${lockstep.management-port:9990}}"/>
        <socket-binding name="management-https" interface="management" port="${jboss.management.https.port:9993}"/>
        <socket-binding name="txn-recovery-environment" port="4712"/>
        <socket-binding name="txn-status-manager" port="4713"/>
        <outbound-socket-binding name="mail-smtp">
            <remote-destination host="${jboss.mail.server.host:localhost}" port="${jboss.mail.server.port:25}"/>
        </outbound-socket-binding>
    </socket-binding-group>
</server>