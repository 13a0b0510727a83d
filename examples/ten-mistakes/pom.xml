<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>examples</groupId>
  <artifactId>ten-mistakes</artifactId>
  <version>1</version>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <maven.compiler.release>25</maven.compiler.release>
    <akka.version>2.8.5</akka.version>
    <simulator.version>0.1.0-SNAPSHOT</simulator.version>
  </properties>

  <!-- "./darm sim tests" put the simulator here -->
  <repositories>
    <repository>
      <id>simulator</id>
      <url>file://${project.basedir}/lib</url>
      <releases><checksumPolicy>ignore</checksumPolicy></releases>
    </repository>
  </repositories>

  <dependencies>
    <!-- the application's own -->
    <dependency><groupId>com.typesafe.akka</groupId><artifactId>akka-cluster-typed_2.13</artifactId><version>${akka.version}</version></dependency>
    <dependency><groupId>com.typesafe.akka</groupId><artifactId>akka-cluster-sharding-typed_2.13</artifactId><version>${akka.version}</version></dependency>
    <dependency><groupId>com.typesafe.akka</groupId><artifactId>akka-persistence-typed_2.13</artifactId><version>${akka.version}</version></dependency>
    <dependency><groupId>com.typesafe.akka</groupId><artifactId>akka-serialization-jackson_2.13</artifactId><version>${akka.version}</version></dependency>
    <!-- the tests' -->
    <dependency><groupId>dev.darm</groupId><artifactId>darm-sim</artifactId><version>${simulator.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>6.1.3</version><scope>test</scope></dependency>
    <!-- named here, or a library that brings version 1 would leave Logback silent -->
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>2.0.20</version></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><version>1.6.10</version><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- finds a JDK from 25 on, whatever Maven itself runs on -->
        <artifactId>maven-toolchains-plugin</artifactId>
        <version>3.3.0</version>
        <executions>
          <execution>
            <goals><goal>select-jdk-toolchain</goal></goals>
            <configuration><version>[25,)</version></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
      </plugin>
      <plugin>
        <!-- sets the property dev.darm:darm-sim:jar -->
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <executions><execution><goals><goal>properties</goal></goals></execution></executions>
      </plugin>
      <plugin>
        <!-- older versions, such as those that Maven 3.8 brings, find no test of JUnit 5 or 6 and say that all is well; 3.7 does not run on Maven 3.8 -->
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.6.1</version>
        <configuration>
          <!-- TieredStopAtLevel spares the JVM's second compiler, which does not pay in a run of a minute; for hundreds of seeds
               put -XX:FreqInlineSize=60 -XX:InlineSmallCode=500 -XX:MaxInlineLevel=6 in its place -->
          <argLine>"-javaagent:${dev.darm:darm-sim:jar}" -XX:+UnlockExperimentalVMOptions -XX:hashCode=2 -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Duser.timezone=UTC</argLine>
          <failIfNoTests>true</failIfNoTests>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
