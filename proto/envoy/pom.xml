<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.rollcall</groupId>
    <artifactId>rollcall</artifactId>
    <version>0.3.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>rollcall-xds</artifactId>
  <name>Rollcall xds</name>
  <description>The xDS messages that nodes use, generated from Envoy's .proto files.</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <envoy.protos>${project.build.directory}/envoy</envoy.protos>
  </properties>

  <dependencies>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.api.grpc</groupId>
      <artifactId>proto-google-common-protos</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-protobuf</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-stub</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.guava</groupId>
      <artifactId>guava</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- This jar has the .proto files of Envoy and all that they import. -->
            <id>envoy-protos</id>
            <phase>initialize</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>io.envoyproxy.controlplane</groupId>
                  <artifactId>api</artifactId>
                  <version>${envoy.api.version}</version>
                  <includes>**/*.proto</includes>
                  <outputDirectory>${envoy.protos}</outputDirectory>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>io.github.ascopes</groupId>
        <artifactId>protobuf-maven-plugin</artifactId>
        <configuration>
          <protocVersion>${protoc.version}</protocVersion>
          <sourceDirectories>
            <sourceDirectory>${envoy.protos}</sourceDirectory>
          </sourceDirectories>
          <includes>
            <!-- Endpoints, clusters, routes and listeners, and the files that they import. -->
            <include>envoy/annotations/*.proto</include>
            <include>envoy/config/{accesslog,core,endpoint,cluster,listener,route}/v3/*.proto</include>
            <include>envoy/config/trace/v3/http_tracer.proto</include>
            <include>envoy/data/accesslog/v3/*.proto</include>
            <include>envoy/extensions/filters/http/router/v3/*.proto</include>
            <include>envoy/extensions/filters/network/http_connection_manager/v3/*.proto</include>
            <include>envoy/extensions/load_balancing_policies/{common,least_request,round_robin,wrr_locality}/v3/*.proto</include>
            <include>envoy/extensions/retry/host/previous_hosts/v3/*.proto</include>
            <include>envoy/extensions/transport_sockets/tls/v3/{common,secret,tls}.proto</include>
            <include>envoy/extensions/upstreams/http/v3/*.proto</include>
            <include>envoy/service/{discovery,cluster,endpoint,route}/v3/*ds.proto</include>
            <include>envoy/service/discovery/v3/discovery.proto</include>
            <include>envoy/type/http/v3/path_transformation.proto</include>
            <include>envoy/type/matcher/v3/{address,filter_state,metadata,number,regex,string,value}.proto</include>
            <include>envoy/type/{metadata,tracing}/v3/*.proto</include>
            <include>envoy/type/v3/{http,percent,range,semantic_version}.proto</include>
            <include>udpa/annotations/*.proto</include>
            <include>validate/validate.proto</include>
            <include>xds/annotations/v3/*.proto</include>
            <include>xds/core/v3/*.proto</include>
            <include>xds/type/matcher/v3/{matcher,regex,string}.proto</include>
          </includes>
          <binaryMavenPlugins>
            <binaryMavenPlugin>
              <groupId>io.grpc</groupId>
              <artifactId>protoc-gen-grpc-java</artifactId>
              <version>${grpc.codegen.version}</version>
              <options>@generated=omit</options>
            </binaryMavenPlugin>
          </binaryMavenPlugins>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>generate</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <!-- Generated code is not checked. -->
          <showWarnings>false</showWarnings>
          <!-- Without line numbers, the jar is a third smaller. -->
          <debuglevel>none</debuglevel>
          <proc>none</proc>
          <compilerArgs combine.self="override"/>
          <annotationProcessorPaths combine.self="override"/>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
