<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>org.ftqueue</groupId>
  <artifactId>ftqueue</artifactId>
  <version>0.11.0</version>
  <packaging>pom</packaging>
  <name>FTQueue</name>
  <description>A replicated queue and mailbox on Raft, with laboratories for distributed ordering.</description>

  <modules>
    <module>ratis-node/client</module>
    <module>ratis-node/core</module>
    <module>ratis-node/server</module>
    <module>ratis-node/labs</module>
    <module>ratis-node/testing</module>
    <module>ratis-node/outbox</module>
    <!-- Before the shell, which packages it if it is built. The shell does not depend on it, so the demo needs no Spring. -->
    <module>ratis-node/spring</module>
    <module>shell</module>
    <module>integration-tests</module>
  </modules>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-20T00:00:00Z</project.build.outputTimestamp>

    <ratis.version>3.3.0</ratis.version>
    <netty.version>4.2.22.Final</netty.version>
    <!-- That of Spring Boot 3.5. The client is tested on it, too. -->
    <netty.older.version>4.1.135.Final</netty.older.version>
    <!-- Wants Netty 4.2 at least as new as the one it was built against. The newest one whose generator can be had. -->
    <grpc.version>1.85.1</grpc.version>
    <!-- The one that this gRPC was built against. -->
    <protobuf.version>3.25.9</protobuf.version>
    <picocli.version>4.7.7</picocli.version>
    <snakeyaml.version>3.2</snakeyaml.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <jackson.version>2.23.1</jackson.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.10</logback.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <jline.version>3.30.17</jline.version>
    <progressbar.version>0.10.2</progressbar.version>
    <fastcsv.version>4.4.1</fastcsv.version>
    <pcollections.version>4.0.2</pcollections.version>
    <re2j.version>1.8</re2j.version>
    <chartjs.version>4.5.1</chartjs.version>
    <micrometer.version>1.18.1</micrometer.version>
    <!-- The starter is compiled with the oldest Spring Boot that it supports. -->
    <spring-boot.version>3.5.16</spring-boot.version>
    <spring.version>6.2.19</spring.version>
    <spring-boot-4.version>4.2.1</spring-boot-4.version>
    <jackson-3.version>3.1.10</jackson-3.version>
    <!-- For the tests of the outbox. -->
    <hibernate.version>6.6.59.Final</hibernate.version>
    <h2.version>2.3.232</h2.version>
    <sqlite.version>3.53.4.0</sqlite.version>
    <mysql-connector.version>9.7.0</mysql-connector.version>
    <!-- The JDBC drivers of 'ftq outbox'. MariaDB's also serves MySQL, whose own driver is under the GPL. -->
    <postgresql.version>42.7.15</postgresql.version>
    <mariadb.version>3.5.11</mariadb.version>
    <!-- Beside ours in benchmarks; no part of the product. -->
    <zookeeper.version>3.9.7</zookeeper.version>
    <snappy.version>1.1.10.13</snappy.version>
    <dropwizard-metrics.version>4.2.40</dropwizard-metrics.version>
    <amqp-client.version>5.38.0</amqp-client.version>
    <jnats.version>2.21.5</jnats.version>
    <hikari.version>7.0.2</hikari.version>
    <jspecify.version>1.0.1</jspecify.version>
    <jol.version>0.17</jol.version>
    <jazzer.version>0.30.0</jazzer.version>
    <jacoco.version>0.8.16</jacoco.version>
    <junit.version>6.1.3</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <awaitility.version>4.3.0</awaitility.version>
    <archunit.version>1.5.1</archunit.version>
    <japicmp.version>0.27.0</japicmp.version>
    <!-- The last Error Prone that runs on JDK 17. -->
    <errorprone.version>2.42.0</errorprone.version>
    <nullaway.version>0.12.15</nullaway.version>
    <palantir-format.version>2.103.0</palantir-format.version>
    <!-- The profile "lint" checks the format. -->
    <spotless.check.skip>true</spotless.check.skip>

    <!-- When the tar file, the .deb, and the libraries' sources and Javadoc are made. Profiles that need them set it. -->
    <packages.phase>none</packages.phase>
    <!-- The four libraries set the phase to generate-sources, and all but the client set their package. -->
    <library.phase>none</library.phase>
    <library.package>none</library.package>

    <!-- Options of the JVM that runs the tests: small, one collector thread, quick to start and to hash passwords. -->
    <test.jvm.options>-Xmx${test.heap} -XX:+UseSerialGC -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages -Xlog:pagesize=off -XX:TieredStopAtLevel=1 -XX:CICompilerCount=1 -XX:ReservedCodeCacheSize=160m -XX:CompileThresholdScaling=2 -XX:-UsePerfData -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote -Dio.netty.jfr.enabled=false -Djava.util.concurrent.ForkJoinPool.common.parallelism=4 -Dftq.password.iterations=1000 -Dftq.raft.checkRules=true</test.jvm.options>
    <test.heap>512m</test.heap>
    <!-- What unit tests log goes to target/surefire-reports. -->
    <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
    <!-- Tests inherit no language, encoding, time zone or cluster. On macOS, Java does not take the language from LC_ALL. -->
    <test.jvm.locale>-Duser.language=en -Duser.country= -Dfile.encoding=UTF-8</test.jvm.locale>
    <test.hidden.variables>LANGUAGE,JAVA_TOOL_OPTIONS,JDK_JAVA_OPTIONS,_JAVA_OPTIONS,NO_COLOR,COLUMNS,FTQ_ACCESS_KEY,FTQ_AUTHORITY,FTQ_CERTIFICATE,FTQ_CLI_OPTS,FTQ_CLUSTER_NAME,FTQ_CONNECT,FTQ_CONTEXT,FTQ_DATA,FTQ_DATABASE_PASSWORD,FTQ_DATABASE_URL,FTQ_NODE_OPTS,FTQ_PASSWORD,FTQ_PRIVATE_KEY,FTQ_PROFILE,FTQ_TOKEN</test.hidden.variables>
    <!-- Options that bin/ftq, too, gives to a newer JVM; a profile sets them. -->
    <test.jvm.access/>
    <!-- The profile "coverage" sets it. -->
    <test.jvm.agent/>
    <!-- Decides which ports are a test JVM's own; Surefire and Failsafe put the number in. -->
    <test.jvm.number>-Dftq.jvm=${surefire.forkNumber}</test.jvm.number>
    <!-- How many JVMs run unit tests, and integration tests, at once. Each must warm up; with -Pci many tests wait. -->
    <test.jvms>2</test.jvms>
    <test.integration.jvms>1</test.integration.jvms>
    <!-- The same on every machine, with the longest first. -->
    <test.order>reversealphabetical</test.order>
    <!-- Tag expressions that select the unit tests and the integration tests of 'mvn verify'. Profiles select the others. -->
    <test.unit>!slow &amp; !root &amp; !release &amp; !hunt</test.unit>
    <test.integration>smoke</test.integration>
    <!-- Whether tests start processes with a CDS archive. Making it takes longer than it saves in 'mvn verify'. -->
    <ftq.classes>false</ftq.classes>
    <!-- The tag of tests that this user cannot run. No test has the tag "nothing". -->
    <test.without>root</test.without>
    <!-- One test can be named while the modules before its own are built, too. -->
    <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
    <failsafe.failIfNoSpecifiedTests>false</failsafe.failIfNoSpecifiedTests>

    <!-- How far randomised and exhaustive tests go: little by default, more with -Pfull. -->
    <ftq.size>small</ftq.size>
    <ftq.sim.seeds>500</ftq.sim.seeds>
    <ftq.sim.datagrams>9</ftq.sim.datagrams>
    <ftq.causal.seeds>500</ftq.causal.seeds>
    <!-- Messages of each kind that are damaged or made up, and damaged bytes in a stopped node's files. -->
    <ftq.damaged.messages>2000</ftq.damaged.messages>
    <ftq.damages>100</ftq.damages>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.netty</groupId>
        <artifactId>netty-bom</artifactId>
        <version>${netty.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.grpc</groupId>
        <artifactId>grpc-bom</artifactId>
        <version>${grpc.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-java</artifactId>
        <version>${protobuf.version}</version>
      </dependency>
      <dependency>
        <groupId>org.ftqueue</groupId>
        <artifactId>ftqueue-client</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.ftqueue</groupId>
        <artifactId>ftqueue-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.ftqueue</groupId>
        <artifactId>ratis-node</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.ftqueue</groupId>
        <artifactId>ftqueue-labs</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.ftqueue</groupId>
        <artifactId>shell</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-server</artifactId>
        <version>${ratis.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-grpc</artifactId>
        <version>${ratis.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcpkix-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>
      <dependency>
        <groupId>org.snakeyaml</groupId>
        <artifactId>snakeyaml-engine</artifactId>
        <version>${snakeyaml.version}</version>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson.core</groupId>
        <artifactId>jackson-core</artifactId>
        <version>${jackson.version}</version>
      </dependency>
      <!-- A script that reports carry inside; its bundle has what it depends on. -->
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>chart.js</artifactId>
        <version>${chartjs.version}</version>
        <exclusions>
          <exclusion>
            <groupId>*</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>ch.qos.logback</groupId>
        <artifactId>logback-classic</artifactId>
        <version>${logback.version}</version>
      </dependency>
      <!-- Of what it depends on, a server without administration over HTTP needs the three below. -->
      <dependency>
        <groupId>org.apache.zookeeper</groupId>
        <artifactId>zookeeper</artifactId>
        <version>${zookeeper.version}</version>
        <exclusions>
          <exclusion>
            <groupId>*</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.apache.zookeeper</groupId>
        <artifactId>zookeeper-jute</artifactId>
        <version>${zookeeper.version}</version>
        <exclusions>
          <exclusion>
            <groupId>*</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.xerial.snappy</groupId>
        <artifactId>snappy-java</artifactId>
        <version>${snappy.version}</version>
      </dependency>
      <dependency>
        <groupId>io.dropwizard.metrics</groupId>
        <artifactId>metrics-core</artifactId>
        <version>${dropwizard-metrics.version}</version>
      </dependency>
      <dependency>
        <groupId>com.rabbitmq</groupId>
        <artifactId>amqp-client</artifactId>
        <version>${amqp-client.version}</version>
      </dependency>
      <dependency>
        <groupId>io.nats</groupId>
        <artifactId>jnats</artifactId>
        <version>${jnats.version}</version>
      </dependency>
      <dependency>
        <groupId>org.hdrhistogram</groupId>
        <artifactId>HdrHistogram</artifactId>
        <version>${hdrhistogram.version}</version>
      </dependency>
      <dependency>
        <groupId>me.tongfei</groupId>
        <artifactId>progressbar</artifactId>
        <version>${progressbar.version}</version>
        <exclusions>
          <!-- Parts of JLine, which the shell has as a whole. -->
          <exclusion>
            <groupId>org.jline</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.jline</groupId>
        <artifactId>jline</artifactId>
        <version>${jline.version}</version>
      </dependency>
      <dependency>
        <groupId>de.siegmar</groupId>
        <artifactId>fastcsv</artifactId>
        <version>${fastcsv.version}</version>
      </dependency>
      <dependency>
        <groupId>org.pcollections</groupId>
        <artifactId>pcollections</artifactId>
        <version>${pcollections.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.re2j</groupId>
        <artifactId>re2j</artifactId>
        <version>${re2j.version}</version>
      </dependency>
      <dependency>
        <groupId>io.micrometer</groupId>
        <artifactId>micrometer-registry-prometheus</artifactId>
        <version>${micrometer.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
      </dependency>
      <!-- Measures the heap that a state really takes. -->
      <dependency>
        <groupId>org.openjdk.jol</groupId>
        <artifactId>jol-core</artifactId>
        <version>${jol.version}</version>
      </dependency>
      <dependency>
        <groupId>org.junit.jupiter</groupId>
        <artifactId>junit-jupiter</artifactId>
        <version>${junit.version}</version>
      </dependency>
      <dependency>
        <groupId>org.junit.platform</groupId>
        <artifactId>junit-platform-launcher</artifactId>
        <version>${junit.version}</version>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
      </dependency>
      <dependency>
        <groupId>org.awaitility</groupId>
        <artifactId>awaitility</artifactId>
        <version>${awaitility.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit-junit5</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>com.github.siom79.japicmp</groupId>
        <artifactId>japicmp</artifactId>
        <version>${japicmp.version}</version>
        <exclusions>
          <!-- For reports, which nobody makes here; Guava comes with gRPC. -->
          <exclusion>
            <groupId>com.google.guava</groupId>
            <artifactId>guava</artifactId>
          </exclusion>
          <exclusion>
            <groupId>jakarta.xml.bind</groupId>
            <artifactId>jakarta.xml.bind-api</artifactId>
          </exclusion>
          <exclusion>
            <groupId>org.glassfish.jaxb</groupId>
            <artifactId>jaxb-runtime</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.1.4</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.1.4</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-site-plugin</artifactId>
          <version>3.21.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.3.1</version>
          <executions>
            <execution>
              <!-- For LibraryVersions. A jar gets this file anyway, but target/classes does not. -->
              <id>library-version</id>
              <phase>${library.phase}</phase>
              <goals>
                <goal>copy-resources</goal>
              </goals>
              <configuration>
                <outputDirectory>${project.build.outputDirectory}/META-INF/maven/org.ftqueue/${project.artifactId}</outputDirectory>
                <propertiesEncoding>UTF-8</propertiesEncoding>
                <resources>
                  <resource>
                    <directory>../client/src/main/version</directory>
                    <filtering>true</filtering>
                  </resource>
                </resources>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.4.2</version>
          <configuration>
            <!-- With -Dmaven.test.skip the test jars are empty, but must exist: other modules depend on them. -->
            <skip>false</skip>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.8.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-assembly-plugin</artifactId>
          <version>3.7.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.14.1</version>
          <configuration>
            <compilerArgs>
              <arg>-Xlint:all</arg>
              <!-- "processing" only says that an annotation has no processor, "classfile" speaks of other people's jars. -->
              <arg>-Xlint:-processing</arg>
              <arg>-Xlint:-classfile</arg>
              <arg>-parameters</arg>
              <!-- The first "a" + b of a program costs a command 20 ms otherwise. -->
              <arg>-XDstringConcat=inline</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.5.6</version>
          <configuration>
            <argLine>${test.jvm.options} ${test.jvm.locale} ${test.jvm.access} ${test.jvm.number} @{test.jvm.agent}</argLine>
            <environmentVariables>
              <LC_ALL>C.UTF-8</LC_ALL>
              <TZ>UTC</TZ>
              <!-- A worker must not store it. -->
              <SHOP_PASSWORD>open-sesame</SHOP_PASSWORD>
            </environmentVariables>
            <excludedEnvironmentVariables>${test.hidden.variables}</excludedEnvironmentVariables>
            <trimStackTrace>false</trimStackTrace>
            <runOrder>${test.order}</runOrder>
            <forkCount>${test.jvms}</forkCount>
            <groups>${test.unit}</groups>
            <excludedGroups>${test.without}</excludedGroups>
            <systemPropertyVariables>
              <ftq.size>${ftq.size}</ftq.size>
              <ftq.sim.seeds>${ftq.sim.seeds}</ftq.sim.seeds>
              <ftq.sim.datagrams>${ftq.sim.datagrams}</ftq.sim.datagrams>
              <ftq.causal.seeds>${ftq.causal.seeds}</ftq.causal.seeds>
              <ftq.damaged.messages>${ftq.damaged.messages}</ftq.damaged.messages>
              <ftq.damages>${ftq.damages}</ftq.damages>
            </systemPropertyVariables>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.5.6</version>
          <configuration>
            <argLine>${test.jvm.options} ${test.jvm.locale} ${test.jvm.access} ${test.jvm.number}</argLine>
            <environmentVariables>
              <LC_ALL>C.UTF-8</LC_ALL>
              <TZ>UTC</TZ>
            </environmentVariables>
            <excludedEnvironmentVariables>${test.hidden.variables}</excludedEnvironmentVariables>
            <trimStackTrace>false</trimStackTrace>
            <!-- The longest first, as it happens: all JVMs end at about the same time. -->
            <runOrder>reversealphabetical</runOrder>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-antrun-plugin</artifactId>
          <version>3.1.0</version>
          <executions>
            <execution>
              <!-- A library checks the versions with its own copy of this class, since an older client lacks it. -->
              <id>library-version</id>
              <phase>${library.phase}</phase>
              <goals>
                <goal>run</goal>
              </goals>
              <configuration>
                <target>
                  <copy todir="${project.build.directory}/generated-sources/version/org/ftqueue/${library.package}">
                    <fileset file="../client/src/main/java/org/ftqueue/internal/LibraryVersions.java"/>
                    <filterchain>
                      <replacestring from="package org.ftqueue.internal;" to="package org.ftqueue.${library.package};"/>
                      <replacestring from="public " to=""/>
                    </filterchain>
                  </copy>
                </target>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>build-helper-maven-plugin</artifactId>
          <version>3.6.2</version>
          <executions>
            <execution>
              <goals>
                <goal>add-source</goal>
              </goals>
              <configuration>
                <sources>
                  <source>${project.build.directory}/generated-sources/version</source>
                </sources>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>io.github.ascopes</groupId>
          <artifactId>protobuf-maven-plugin</artifactId>
          <!-- Newer ones want a newer Maven than 3.8.7. -->
          <version>3.10.3</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-source-plugin</artifactId>
          <version>3.3.1</version>
          <executions>
            <execution>
              <phase>${packages.phase}</phase>
              <goals>
                <goal>jar-no-fork</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-javadoc-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <doclint>none</doclint>
            <quiet>true</quiet>
            <use>false</use>
            <!-- The API of the four libraries. JavadocIT compares the pages with the manual. -->
            <sourceFileIncludes>
              <include>org/ftqueue/api/*.java</include>
              <include>org/ftqueue/client/*.java</include>
              <include>org/ftqueue/tls/*.java</include>
              <include>org/ftqueue/outbox/*.java</include>
              <include>org/ftqueue/spring/*.java</include>
              <include>org/ftqueue/testing/*.java</include>
            </sourceFileIncludes>
            <!-- The internal types come from the jar. From their sources, the javadoc of JDK 17 crashes on a type inside a record. -->
            <additionalOptions>-sourcepath .</additionalOptions>
            <additionalDependencies>
              <additionalDependency>
                <groupId>${project.groupId}</groupId>
                <artifactId>${project.artifactId}</artifactId>
                <version>${project.version}</version>
              </additionalDependency>
            </additionalDependencies>
            <detectOfflineLinks>false</detectOfflineLinks>
            <additionalJOptions>-J-XX:TieredStopAtLevel=1,-J-XX:+UseSerialGC</additionalJOptions>
          </configuration>
          <executions>
            <execution>
              <phase>${packages.phase}</phase>
              <goals>
                <goal>jar</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.6.3</version>
        <executions>
          <execution>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>[3.8.7,)</version>
                </requireMavenVersion>
                <requireJavaVersion>
                  <version>[17,)</version>
                </requireJavaVersion>
                <requireJavaVersion>
                  <level>WARN</level>
                  <version>(,26)</version>
                  <message>The formatter, Error Prone and NullAway are left out, and warnings are no errors: these checks need a JDK from 17 to 25.</message>
                </requireJavaVersion>
                <requirePluginVersions>
                  <banLatest>true</banLatest>
                  <banRelease>true</banRelease>
                </requirePluginVersions>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.0.0</version>
        <configuration>
          <java>
            <!-- It also removes unused imports. -->
            <palantirJavaFormat>
              <version>${palantir-format.version}</version>
            </palantirJavaFormat>
          </java>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>check</goal>
            </goals>
            <phase>process-sources</phase>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- With -Dlint, as in .ci/run: the formatter's check,
           Error Prone on all code and NullAway on main code, except on the files in .ci/lint-exempt.properties.
           They run in Maven's JVM; .mvn/jvm.config opens the internals of javac to them.
           Warnings are errors only here, so that a new warning of a later JDK stops no build. -->
      <id>lint</id>
      <activation>
        <jdk>[17,26)</jdk>
        <property>
          <name>lint</name>
        </property>
      </activation>
      <properties>
        <spotless.check.skip>false</spotless.check.skip>
        <lint.only>.*</lint.only>
        <lint.paths>-XepExcludedPaths:(?!${lint.only}).*|.*/(generated-sources/.*|${lint.exempt})[.]java</lint.paths>
        <!-- These ask for Guava or Error Prone's annotations, or object to byte[] items, literal addresses and values()[i]. -->
        <lint.off>-Xep:ImmutableEnumChecker:OFF -Xep:StringSplitter:OFF -Xep:ArrayRecordComponent:OFF -Xep:AddressSelection:OFF -Xep:EnumOrdinal:OFF</lint.off>
      </properties>
      <dependencies>
        <dependency>
          <!-- Error Prone reads these in the classes of gRPC; the product leaves them out. -->
          <groupId>com.google.errorprone</groupId>
          <artifactId>error_prone_annotations</artifactId>
          <version>${errorprone.version}</version>
          <scope>provided</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>properties-maven-plugin</artifactId>
            <version>1.2.1</version>
            <executions>
              <execution>
                <phase>initialize</phase>
                <goals>
                  <goal>read-project-properties</goal>
                </goals>
                <configuration>
                  <files>
                    <file>${maven.multiModuleProjectDirectory}/.ci/lint-exempt.properties</file>
                  </files>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <compilerArgs combine.children="append">
                <arg>-Werror</arg>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>${errorprone.version}</version>
                </path>
                <path>
                  <groupId>com.uber.nullaway</groupId>
                  <artifactId>nullaway</artifactId>
                  <version>${nullaway.version}</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
            <executions>
              <execution>
                <id>default-compile</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <arg>-Xplugin:ErrorProne ${lint.paths} ${lint.off} -Xep:NullAway:ERROR -XepOpt:NullAway:AnnotatedPackages=org.ftqueue</arg>
                  </compilerArgs>
                </configuration>
              </execution>
              <execution>
                <id>default-testCompile</id>
                <configuration>
                  <compilerArgs combine.children="append">
                    <arg>-Xplugin:ErrorProne ${lint.paths} ${lint.off} -Xep:NullAway:OFF</arg>
                  </compilerArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>jdk-23-and-later</id>
      <activation>
        <jdk>[23,)</jdk>
      </activation>
      <properties>
        <test.jvm.access>--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow</test.jvm.access>
      </properties>
    </profile>
    <profile>
      <!-- A build that runs no tests is for the packages. -->
      <id>packages</id>
      <activation>
        <property>
          <name>skipTests</name>
        </property>
      </activation>
      <properties>
        <packages.phase>package</packages.phase>
      </properties>
    </profile>
    <profile>
      <!-- Tests what an earlier call of Maven has built here: nothing is compiled or packaged again. -->
      <id>built</id>
      <properties>
        <spotless.check.skip>true</spotless.check.skip>
        <protobuf.skip>true</protobuf.skip>
        <maven.main.skip>true</maven.main.skip>
        <maven.clean.skip>true</maven.clean.skip>
        <maven.antrun.skip>true</maven.antrun.skip>
        <assembly.skipAssembly>true</assembly.skipAssembly>
        <maven.source.skip>true</maven.source.skip>
        <maven.javadoc.skip>true</maven.javadoc.skip>
        <jdeb.skip>true</jdeb.skip>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <!-- Of test classes. The property maven.test.skip would skip running them, too. -->
              <skip>true</skip>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Shows what the unit tests do not reach, in target/site/jacoco of each module. There is no threshold. -->
      <id>coverage</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <version>${jacoco.version}</version>
            <executions>
              <execution>
                <id>agent</id>
                <goals>
                  <goal>prepare-agent</goal>
                </goals>
                <configuration>
                  <propertyName>test.jvm.agent</propertyName>
                  <includes>
                    <include>org.ftqueue.*</include>
                  </includes>
                </configuration>
              </execution>
              <execution>
                <id>report</id>
                <phase>test</phase>
                <goals>
                  <goal>report</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>run-as-root</id>
      <activation>
        <property>
          <name>user.name</name>
          <value>root</value>
        </property>
      </activation>
      <properties>
        <test.without>nothing</test.without>
      </properties>
    </profile>
    <!-- Of the following profiles, the last active one sets a property. -->
    <profile>
      <!-- What .ci/run tests after 'mvn verify'. -->
      <id>ci</id>
      <properties>
        <test.unit>(slow | root) &amp; !release &amp; !hunt</test.unit>
        <test.integration>!smoke &amp; !release &amp; !hunt</test.integration>
        <ftq.classes>true</ftq.classes>
        <test.jvms>4</test.jvms>
        <test.integration.jvms>3</test.integration.jvms>
      </properties>
    </profile>
    <profile>
      <!-- A test that is named with -Dtest runs whatever its tags are, unless it is a fuzzer. -->
      <id>named-unit-test</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <test.unit>!fuzz</test.unit>
      </properties>
    </profile>
    <profile>
      <id>named-integration-test</id>
      <activation>
        <property>
          <name>it.test</name>
        </property>
      </activation>
      <properties>
        <test.integration>!hunt</test.integration>
        <ftq.classes>true</ftq.classes>
        <test.jvms>4</test.jvms>
        <test.integration.jvms>3</test.integration.jvms>
        <packages.phase>package</packages.phase>
      </properties>
    </profile>
    <profile>
      <!-- For .ci/hunt: every test with large counts, except the fuzzers. -->
      <id>full</id>
      <properties>
        <test.unit>!fuzz</test.unit>
        <test.integration>!nothing</test.integration>
        <ftq.classes>true</ftq.classes>
        <test.jvms>4</test.jvms>
        <test.integration.jvms>3</test.integration.jvms>
        <packages.phase>package</packages.phase>
        <ftq.size>full</ftq.size>
        <ftq.sim.seeds>2500</ftq.sim.seeds>
        <ftq.sim.datagrams>16</ftq.sim.datagrams>
        <ftq.causal.seeds>4000</ftq.causal.seeds>
        <ftq.damaged.messages>30000</ftq.damaged.messages>
        <ftq.damages>1000</ftq.damages>
      </properties>
    </profile>
  </profiles>
</project>
