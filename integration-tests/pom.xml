<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.ftqueue</groupId>
    <artifactId>ftqueue</artifactId>
    <version>0.4.0</version>
  </parent>

  <artifactId>integration-tests</artifactId>
  <name>FTQueue integration tests</name>

  <properties>
    <!-- These unit tests compute, and each JVM has to warm up. -->
    <test.jvms>2</test.jvms>
    <aws-sdk.version>2.59.7</aws-sdk.version>
    <spring-cloud-aws.version>4.1.0</spring-cloud-aws.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <!-- Spring Cloud AWS would bring parts of another version. -->
        <groupId>software.amazon.awssdk</groupId>
        <artifactId>bom</artifactId>
        <version>${aws-sdk.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.ftqueue</groupId>
      <artifactId>ratis-node</artifactId>
    </dependency>
    <dependency>
      <groupId>org.ftqueue</groupId>
      <artifactId>ftqueue-labs</artifactId>
    </dependency>
    <dependency>
      <!-- The tests run its distribution as processes; the benchmark of the sequencer uses its load. -->
      <groupId>org.ftqueue</groupId>
      <artifactId>shell</artifactId>
    </dependency>
    <dependency>
      <!-- Pseudo-terminals and what is to be seen on them. -->
      <groupId>org.jline</groupId>
      <artifactId>jline</artifactId>
    </dependency>
    <dependency>
      <!-- Another total order, measured beside ours as processes of its own. -->
      <groupId>org.jgroups</groupId>
      <artifactId>jgroups</artifactId>
    </dependency>
    <!-- What people use today, measured beside ours; ZooKeeper with what its servers need. -->
    <dependency>
      <groupId>org.apache.zookeeper</groupId>
      <artifactId>zookeeper</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.zookeeper</groupId>
      <artifactId>zookeeper-jute</artifactId>
    </dependency>
    <dependency>
      <groupId>org.xerial.snappy</groupId>
      <artifactId>snappy-java</artifactId>
    </dependency>
    <dependency>
      <groupId>io.dropwizard.metrics</groupId>
      <artifactId>metrics-core</artifactId>
    </dependency>
    <dependency>
      <groupId>com.rabbitmq</groupId>
      <artifactId>amqp-client</artifactId>
    </dependency>
    <dependency>
      <groupId>io.nats</groupId>
      <artifactId>jnats</artifactId>
    </dependency>
    <dependency>
      <groupId>org.openjdk.jmh</groupId>
      <artifactId>jmh-core</artifactId>
    </dependency>
    <dependency>
      <groupId>org.openjdk.jmh</groupId>
      <artifactId>jmh-generator-annprocess</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.ftqueue</groupId>
      <artifactId>ftqueue-client</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Holds the Java client against those of earlier releases. -->
      <groupId>com.github.siom79.japicmp</groupId>
      <artifactId>japicmp</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit-junit5</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Real clients of the SQS port. The SDK's async client runs on our version of Netty. -->
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>sqs</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Spring Cloud AWS needs it, and does not bring it. -->
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <version>3.3.0</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.awspring.cloud</groupId>
      <artifactId>spring-cloud-aws-sqs</artifactId>
      <version>${spring-cloud-aws.version}</version>
      <scope>test</scope>
      <exclusions>
        <!-- The node brings a newer one. -->
        <exclusion>
          <groupId>io.micrometer</groupId>
          <artifactId>micrometer-observation</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- What the launchers of this module need beside the distribution. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeArtifactIds>awaitility,hamcrest,jgroups,zookeeper,zookeeper-jute,snappy-java,metrics-core,amqp-client,jnats,jmh-core,jopt-simple,commons-math3</includeArtifactIds>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <ftq.repository>${project.basedir}/..</ftq.repository>
            <ftq.home>${project.basedir}/../shell/target/ftqueue-${project.version}</ftq.home>
            <ftq.size>${ftq.size}</ftq.size>
            <ftq.classes>true</ftq.classes>
          </systemPropertyVariables>
          <environmentVariables>
            <AWS_EC2_METADATA_DISABLED>true</AWS_EC2_METADATA_DISABLED>
          </environmentVariables>
        </configuration>
        <executions>
          <execution>
            <id>together</id>
            <goals>
              <goal>integration-test</goal>
            </goals>
            <configuration>
              <!-- Each waits about a third of its time. -->
              <forkCount>3</forkCount>
              <groups>${test.integration}</groups>
              <excludedGroups>alone,${test.without}</excludedGroups>
            </configuration>
          </execution>
          <execution>
            <id>alone</id>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
            <configuration>
              <groups>alone &amp; (${test.integration})</groups>
              <excludedGroups>${test.without}</excludedGroups>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
