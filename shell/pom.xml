<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.ftqueue</groupId>
    <artifactId>ftqueue</artifactId>
    <version>0.11.0</version>
  </parent>

  <artifactId>shell</artifactId>
  <name>FTQueue shell and distribution</name>

  <properties>
    <!-- These tests compute, and each JVM has to warm up. -->
    <test.jvms>2</test.jvms>
  </properties>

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
      <groupId>org.ftqueue</groupId>
      <artifactId>ftqueue-outbox</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
      <version>${postgresql.version}</version>
      <scope>runtime</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.mariadb.jdbc</groupId>
      <artifactId>mariadb-java-client</artifactId>
      <version>${mariadb.version}</version>
      <scope>runtime</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>de.siegmar</groupId>
      <artifactId>fastcsv</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-core</artifactId>
    </dependency>
    <dependency>
      <groupId>me.tongfei</groupId>
      <artifactId>progressbar</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jline</groupId>
      <artifactId>jline</artifactId>
    </dependency>
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
    </dependency>
    <dependency>
      <groupId>org.ftqueue</groupId>
      <artifactId>ratis-node</artifactId>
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
      <groupId>org.ftqueue</groupId>
      <artifactId>ftqueue-client</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.code-intelligence</groupId>
      <artifactId>jazzer</artifactId>
      <version>${jazzer.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <excludes>
            <!-- Only the build runs these, from the directory of the classes. -->
            <exclude>org/ftqueue/shell/packaging/**</exclude>
          </excludes>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <!-- Otherwise jars of an earlier build stay in lib/, beside those of other versions. -->
            <id>former-distribution</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>clean</goal>
            </goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${project.build.directory}/ftqueue-${project.version}</directory>
                </fileset>
                <fileset>
                  <directory>${project.build.directory}/packaging</directory>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
        <configuration>
          <finalName>ftqueue-${project.version}</finalName>
          <appendAssemblyId>false</appendAssemblyId>
          <attach>false</attach>
          <tarLongFileMode>posix</tarLongFileMode>
        </configuration>
        <executions>
          <execution>
            <!-- bin/ conf/ lib/, as a directory that shell/ftq runs. -->
            <id>distribution</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <descriptors>
                <descriptor>src/assembly/distribution.xml</descriptor>
              </descriptors>
            </configuration>
          </execution>
          <execution>
            <!-- The same as a tar.gz with one top directory. -->
            <id>archive</id>
            <phase>${packages.phase}</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <descriptors>
                <descriptor>src/assembly/archive.xml</descriptor>
              </descriptors>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- Manual pages, licences and the like, made from what says the same elsewhere. -->
            <id>package-files</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <java classname="org.ftqueue.shell.packaging.PackageFiles" classpathref="maven.runtime.classpath" fork="true" failonerror="true">
                  <jvmarg value="-XX:TieredStopAtLevel=1"/>
                  <arg file="${project.build.directory}/packaging"/>
                  <arg value="${project.version}"/>
                  <arg value="${project.build.outputTimestamp}"/>
                  <arg file="${settings.localRepository}"/>
                  <arg file="src/assembly/licences"/>
                  <arg file="../conf/systemd"/>
                  <arg file="../ratis-node/python"/>
                </java>
                <!-- Bouncy Castle without its signatures and its security provider. A CDS archive holds no signed class, and a Java
                     that lacks one of its own providers, as in the image, would load this one in every process with TLS. -->
                <macrodef name="unsigned">
                  <attribute name="artifact"/>
                  <sequential>
                    <zip destfile="${project.build.directory}/packaging/unsigned/@{artifact}-${bouncycastle.version}.jar"
                         level="1" modificationtime="2000-01-01T00:00:00">
                      <zipfileset src="${org.bouncycastle:@{artifact}:jar}" includes="org/**,META-INF/LICENSE.md"/>
                    </zip>
                  </sequential>
                </macrodef>
                <unsigned artifact="bcpkix-jdk18on"/>
                <unsigned artifact="bcprov-jdk18on"/>
                <unsigned artifact="bcutil-jdk18on"/>
                <!-- The README and the manual, with the paths that they have in the distribution. -->
                <delete dir="${project.build.directory}/packaging/manual"/>
                <copy file="../README.md" todir="${project.build.directory}/packaging/manual" overwrite="true" encoding="UTF-8">
                  <filterchain>
                    <replacestring from="ratis-node/docs/" to="docs/"/>
                    <replacestring from="ratis-node/CHANGELOG.md" to="docs/CHANGELOG.md"/>
                    <replacestring from="](integration-tests/" to="](docs/"/>
                    <replacestring from="[architecture](ratis-node/README.md), " to=""/>
                    <replacestring from="export PYTHONPATH=$PWD/ratis-node/python/src" to="pip install python/ftqueue-*.whl"/>
                    <replacestring from="shell/ftq" to="bin/ftq"/>
                    <replacestring from="Maven 3.8.7 or later, and Linux or macOS. In a fresh clone" to="and Linux or macOS. In this directory"/>
                    <replacestring from="# builds, " to="# "/>
                    <linecontains negate="true">
                      <contains value="mvn verify"/>
                    </linecontains>
                  </filterchain>
                </copy>
                <copy todir="${project.build.directory}/packaging/manual/docs" overwrite="true">
                  <fileset dir="../ratis-node/docs"/>
                  <fileset dir="../ratis-node" includes="CHANGELOG.md"/>
                  <fileset dir="../integration-tests" includes="BENCHMARKS.md,FAULTS.md"/>
                </copy>
                <replace dir="${project.build.directory}/packaging/manual/docs" includes="**/*.md" encoding="UTF-8">
                  <replacefilter token="../../conf/" value="../conf/"/>
                  <replacefilter token="../server/src/main/protobuf)" value="../proto)"/>
                  <replacefilter token="../../integration-tests/BENCHMARKS.md" value="BENCHMARKS.md"/>
                  <replacefilter token="../../integration-tests/FAULTS.md" value="FAULTS.md"/>
                  <replacefilter token="](../ratis-node/docs/" value="]("/>
                  <replacefilter token="](docs/" value="]("/>
                  <replacefilter token="../CHANGELOG.md" value="CHANGELOG.md"/>
                  <replacefilter token="[Architecture](../README.md)" value="Architecture"/>
                </replace>
                <replaceregexp match="\[([^\]\[]+)\]\((?:\.\./)+((?:upstream|(?:[a-z-]+/)?src/)[^)]*)\)" replace="\1 (`\2` in the sources)"
                               flags="g" encoding="UTF-8">
                  <fileset dir="${project.build.directory}/packaging/manual/docs" includes="**/*.md"/>
                </replaceregexp>
                <replaceregexp match="\[([^\]\[]+)\]\(\.\./\.\./README\.md[^)]*\)" replace="\1 (`ratis-node/README.md` in the sources)"
                               flags="g" encoding="UTF-8">
                  <fileset dir="${project.build.directory}/packaging/manual/docs" includes="*/*.md"/>
                </replaceregexp>
                <!-- The Debian package has the manual in /usr/share/doc/ftqueue, and the files that it links to in /usr/share/ftqueue. -->
                <delete dir="${project.build.directory}/packaging/debian-manual"/>
                <copy todir="${project.build.directory}/packaging/debian-manual">
                  <fileset dir="${project.build.directory}/packaging/manual/docs"/>
                </copy>
                <replace dir="${project.build.directory}/packaging/debian-manual" includes="**/*.md" encoding="UTF-8">
                  <replacefilter token="../conf/" value="../../ftqueue/conf/"/>
                  <replacefilter token="../proto)" value="../../ftqueue/proto)"/>
                </replace>
                <!-- The libraries as Maven gets them from a repository. The demo's build lacks the starter. -->
                <macrodef name="library">
                  <attribute name="module"/>
                  <attribute name="artifact"/>
                  <sequential>
                    <copy todir="${project.build.directory}/packaging/maven/org/ftqueue/@{artifact}/${project.version}" overwrite="true">
                      <fileset dir="../ratis-node/@{module}" includes="pom.xml,target/@{artifact}-${project.version}*.jar" excludes="**/*-tests.jar"/>
                      <firstmatchmapper>
                        <globmapper from="pom.xml" to="@{artifact}-${project.version}.pom"/>
                        <flattenmapper/>
                      </firstmatchmapper>
                    </copy>
                  </sequential>
                </macrodef>
                <library module="client" artifact="ftqueue-client"/>
                <library module="core" artifact="ftqueue-core"/>
                <library module="testing" artifact="ftqueue-test"/>
                <library module="outbox" artifact="ftqueue-outbox"/>
                <library module="spring" artifact="ftqueue-spring-boot-starter"/>
                <copy file="../pom.xml" tofile="${project.build.directory}/packaging/maven/org/ftqueue/ftqueue/${project.version}/ftqueue-${project.version}.pom" overwrite="true"/>
                <checksum algorithm="SHA-1" fileext=".sha1" forceoverwrite="true">
                  <fileset dir="${project.build.directory}/packaging/maven" excludes="**/*.sha1"/>
                </checksum>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- After the assembly. Files in the distribution have a fixed date, so this one tells scripts when it was built. -->
            <id>date-file</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <touch file="${project.build.directory}/ftqueue-${project.version}.built"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.vafer</groupId>
        <artifactId>jdeb</artifactId>
        <version>1.14</version>
        <executions>
          <execution>
            <!-- The same distribution as a Debian package. -->
            <id>debian-package</id>
            <phase>${packages.phase}</phase>
            <goals>
              <goal>jdeb</goal>
            </goals>
            <configuration>
              <deb>${project.build.directory}/ftqueue_${project.version}_all.deb</deb>
              <controlDir>${project.basedir}/src/deb/control</controlDir>
              <attach>false</attach>
              <changesEnabled>false</changesEnabled>
              <dataSet>
                <data>
                  <type>directory</type>
                  <src>${project.build.directory}/ftqueue-${project.version}</src>
                  <excludes>bin/ftq,lib/make-class-archive,lib/classes.*,licences.txt,licences/Apache-2.0.txt,licences/LGPL-2.1.txt,README.md,docs/**,conf/jvm.options,conf/logback.xml,conf/systemd/*.service,conf/systemd/*.timer</excludes>
                  <mapper>
                    <type>perm</type>
                    <prefix>/usr/share/ftqueue</prefix>
                  </mapper>
                </data>
                <data>
                  <type>directory</type>
                  <src>${project.build.directory}/ftqueue-${project.version}</src>
                  <includes>bin/ftq,lib/make-class-archive</includes>
                  <mapper>
                    <type>perm</type>
                    <prefix>/usr/share/ftqueue</prefix>
                    <filemode>755</filemode>
                  </mapper>
                </data>
                <data>
                  <type>link</type>
                  <linkName>/usr/bin/ftq</linkName>
                  <linkTarget>../share/ftqueue/bin/ftq</linkTarget>
                  <symlink>true</symlink>
                </data>
                <data>
                  <type>files</type>
                  <paths>
                    <path>${project.basedir}/../conf/jvm.options</path>
                    <path>${project.basedir}/../conf/logback.xml</path>
                  </paths>
                  <dst>/etc/ftqueue</dst>
                  <conffile>true</conffile>
                </data>
                <data>
                  <type>link</type>
                  <linkName>/usr/share/ftqueue/conf/jvm.options</linkName>
                  <linkTarget>/etc/ftqueue/jvm.options</linkTarget>
                  <symlink>true</symlink>
                </data>
                <data>
                  <type>link</type>
                  <linkName>/usr/share/ftqueue/conf/logback.xml</linkName>
                  <linkTarget>/etc/ftqueue/logback.xml</linkTarget>
                  <symlink>true</symlink>
                </data>
                <data>
                  <type>template</type>
                  <paths>
                    <path>/etc/ftqueue/certs</path>
                    <path>/var/lib/ftqueue</path>
                  </paths>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.build.directory}/packaging/ftq@.service</src>
                  <dst>/usr/lib/systemd/system/ftq@.service</dst>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.build.directory}/packaging/ftq-outbox@.service</src>
                  <dst>/usr/lib/systemd/system/ftq-outbox@.service</dst>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.build.directory}/packaging/ftq-move-data@.service</src>
                  <dst>/usr/lib/systemd/system/ftq-move-data@.service</dst>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.build.directory}/packaging/ftq-backup.service</src>
                  <dst>/usr/lib/systemd/system/ftq-backup.service</dst>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.basedir}/../conf/systemd/ftq-backup.timer</src>
                  <dst>/usr/lib/systemd/system/ftq-backup.timer</dst>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.basedir}/src/main/resources/org/ftqueue/shell/command/completion/ftq.bash</src>
                  <dst>/usr/share/bash-completion/completions/ftq</dst>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.basedir}/src/main/resources/org/ftqueue/shell/command/completion/ftq.zsh</src>
                  <dst>/usr/share/zsh/vendor-completions/_ftq</dst>
                </data>
                <data>
                  <type>directory</type>
                  <src>${project.build.directory}/packaging/man1</src>
                  <mapper>
                    <type>perm</type>
                    <prefix>/usr/share/man/man1</prefix>
                  </mapper>
                </data>
                <data>
                  <type>directory</type>
                  <src>${project.build.directory}/packaging/debian-manual</src>
                  <includes>**/*.md,**/*.png,**/*.svg</includes>
                  <mapper>
                    <type>perm</type>
                    <prefix>/usr/share/doc/ftqueue</prefix>
                  </mapper>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.build.directory}/packaging/licences.txt</src>
                  <dst>/usr/share/doc/ftqueue/copyright</dst>
                </data>
                <data>
                  <type>file</type>
                  <src>${project.build.directory}/packaging/changelog.gz</src>
                  <dst>/usr/share/doc/ftqueue/changelog.gz</dst>
                </data>
              </dataSet>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
