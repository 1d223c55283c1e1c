<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.ftqueue</groupId>
    <artifactId>ftqueue</artifactId>
    <version>0.7.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>ftqueue-test</artifactId>
  <name>FTQueue test kit</name>
  <description>A real client on the real state machine, in memory, with a clock that the test moves.</description>

  <properties>
    <test.jvms>1</test.jvms>
    <maven.source.excludeResources>true</maven.source.excludeResources>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.ftqueue</groupId>
      <artifactId>ftqueue-client</artifactId>
    </dependency>
    <dependency>
      <!-- Its state machine is copied into this jar, so that users get nothing else of the node. -->
      <groupId>org.ftqueue</groupId>
      <artifactId>ratis-node</artifactId>
      <scope>provided</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.pcollections</groupId>
      <artifactId>pcollections</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.re2j</groupId>
      <artifactId>re2j</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>../target/classes</directory>
        <includes>
          <include>org/ftqueue/api/**</include>
          <include>org/ftqueue/client/InProcess*</include>
          <include>org/ftqueue/edge/TimetableCheck*</include>
          <include>org/ftqueue/edge/binary/ItemAwaits*</include>
          <include>org/ftqueue/edge/binary/WaitFrames*</include>
          <include>org/ftqueue/ordering/*.class</include>
          <include>org/ftqueue/schedule/**</include>
          <include>org/ftqueue/statemachine/**</include>
          <include>org/ftqueue/wire/**</include>
        </includes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <classpathDependencyExcludes>org.ftqueue:ratis-node</classpathDependencyExcludes>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-source-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-javadoc-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
