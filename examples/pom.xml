<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.multiraft</groupId>
    <artifactId>multiraft</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>multiraft-examples</artifactId>
  <name>Multiraft examples</name>
  <description>Programs that embed or use Multiraft; the guides print them from here.</description>

  <dependencies>
    <dependency>
      <groupId>io.multiraft</groupId>
      <artifactId>multiraft-node</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <!-- for the state machine that keeps its state on disk -->
      <groupId>com.h2database</groupId>
      <artifactId>h2-mvstore</artifactId>
    </dependency>
    <dependency>
      <groupId>io.etcd</groupId>
      <artifactId>jetcd-core</artifactId>
    </dependency>
    <dependency>
      <!-- The node leaves it out of jetcd-grpc, which jetcd-core gets it from. -->
      <groupId>io.vertx</groupId>
      <artifactId>vertx-grpc</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Without tests there are no jars of these. -->
      <id>nuraft-server-of-the-nodes-tests</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>io.multiraft</groupId>
          <artifactId>multiraft-testing</artifactId>
          <version>${project.version}</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.multiraft</groupId>
          <artifactId>multiraft-raft</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
