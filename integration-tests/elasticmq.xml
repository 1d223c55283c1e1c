<?xml version="1.0" encoding="UTF-8"?>
<!-- 'bench sqs' downloads its peer with this file. It is no module of the build. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>org.ftqueue</groupId>
  <artifactId>elasticmq-peer</artifactId>
  <version>1</version>
  <packaging>pom</packaging>

  <properties>
    <outputDirectory>${project.build.directory}/elasticmq</outputDirectory>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.elasticmq</groupId>
      <artifactId>elasticmq-server_2.13</artifactId>
      <version>1.7.1</version>
    </dependency>
  </dependencies>

  <build>
    <defaultGoal>org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies</defaultGoal>
  </build>
</project>
