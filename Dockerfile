FROM maven:3.10-eclipse-temurin-25 AS build
WORKDIR /build
COPY pom.xml .
COPY server-config server-config
COPY db-migrations db-migrations
COPY src src
# what /health shows: --build-arg COMMIT=$(git rev-parse --short HEAD)
ARG COMMIT=unknown
# Compiling the tests would need more than the 1,024 open files that some builders allow.
RUN mvn -B -q package -pl src/build -am -Dlockstep.commit=$COMMIT -Dchecks.skip=true -Dassembly.skipAssembly=true \
 && sh server-config/image.sh target/server target/lockstep.war /opt/lockstep

FROM eclipse-temurin:25-jre
RUN useradd --uid 10001 --gid 0 --home-dir /opt/lockstep --no-create-home lockstep
COPY --from=build --chown=10001:0 /opt/lockstep /opt/lockstep
USER 10001
WORKDIR /opt/lockstep
# A container keeps no data: name a database by LOCKSTEP_PG_HOST (with _PORT, _DATABASE, _USER, _PASSWORD) or LOCKSTEP_PG_URL.
# It listens on all addresses, so it also needs JWT_ENABLED: true with a key, or false (docs/security.md).
EXPOSE 6632
HEALTHCHECK --interval=10s --timeout=20s --start-period=120s CMD ["/opt/lockstep/bin/healthcheck"]
ENTRYPOINT ["/opt/lockstep/bin/lockstep"]
