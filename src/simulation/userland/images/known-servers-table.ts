/** Databases, queues and stores. */
const stores = (): string => `
  activemq-classic | 61616 8161 | 4 | 300 | <title>Apache ActiveMQ</title> | %t INFO | Apache ActiveMQ is started
  cassandra | 9042 7000 7199 | 25 | 700 | - | INFO  [main] %t CassandraDaemon.java:737 - Startup complete
  clickhouse-server | 8123 9000 | 2 | 200 | Ok. | %t [ 1 ] {} <Information> Application: Ready for connections.
  cockroach | 26257 8080 | 3 | 250 | <title>Cockroach Console</title> | CockroachDB node starting at %t
  couchdb | 5984 | 3 | 45 | {"couchdb":"Welcome","version":"3.5.1"} | [info] %t nonode@nohost <0.9.0> -------- Application couch_replicator started
  cp-kafka | 9092 | 6 | 400 | - | [%t] INFO [KafkaServer id=1] started (kafka.server.KafkaServer)
  cp-schema-registry | 8081 | 6 | 250 | {} | [%t] INFO Server started, listening for requests... (io.confluent.kafka.schemaregistry.rest.SchemaRegistryMain)
  cp-zookeeper | 2181 | 3 | 90 | - | [%t] INFO binding to port 0.0.0.0/0.0.0.0:2181 (org.apache.zookeeper.server.NIOServerCnxnFactory)
  eclipse-mosquitto | 1883 | 0.1 | 5 | - | %t: mosquitto version 2.0.22 running
  elasticsearch | 9200 9300 | 18 | 900 | {"tagline":"You Know, for Search"} | {"@timestamp":"%t","log.level":"INFO","message":"started"}
  emqx | 1883 8083 8084 8883 18083 | 5 | 200 | - | EMQX 5.8.6 is running now!
  influxdb | 8086 | 2 | 70 | - | ts=%t lvl=info msg=Listening service=tcp-listener transport=http addr=:8086 port=8086
  kafka | 9092 9093 | 6 | 400 | - | [%t] INFO [KafkaRaftServer nodeId=1] Kafka Server started (kafka.server.KafkaRaftServer)
  minio | 9000 9001 | 1 | 90 | - | API: http://127.0.0.1:9000
  mssql | 1433 | 8 | 700 | - | %t spid29s     SQL Server is now ready for client connections. This is an informational message; no user action is required.
  nats | 4222 6222 8222 | 0.1 | 10 | - | [1] %t [INF] Server is ready
  neo4j | 7474 7687 | 8 | 500 | {"neo4j_edition":"community"} | %t INFO  Started.
  opensearch | 9200 9600 | 18 | 900 | {"tagline":"The OpenSearch Project: https://opensearch.org/"} | [%t][INFO ][o.o.n.Node] started
  registry | 5000 | 0.1 | 10 |   | time="%t" level=info msg="listening on [::]:5000"
  scylla | 9042 9160 7000 10000 | 15 | 700 | - | INFO  %t [shard 0] init - Scylla version 6.2.3 initialization completed.
  solr | 8983 | 6 | 550 | <title>Solr Admin</title> | %t INFO  (main) [] o.a.s.s.CoreContainerProvider Solr started
  zookeeper | 2181 2888 3888 8080 | 1.5 | 90 | - | %t [myid:] - INFO  [main:o.a.z.s.NIOServerCnxnFactory@652] - binding to port 0.0.0.0/0.0.0.0:2181
`;

/** Monitoring tools, proxies and other infrastructure servers. */
const guards = (): string => `
  alertmanager | 9093 | 0.5 | 20 | <title>Alertmanager</title> | time=%t level=INFO source=tls_config.go:347 msg="Listening on" address=[::]:9093
  all-in-one | 16686 14268 14250 4317 4318 9411 | 0.3 | 25 | <title>Jaeger UI</title> | {"level":"info","msg":"Starting HTTP server","addr":":16686"}
  blackbox-exporter | 9115 | 0.1 | 10 | <title>Blackbox Exporter</title> | time=%t level=INFO source=tls_config.go:347 msg="Listening on" address=[::]:9115
  consul | 8500 8600 8300 8301 8302 | 1 | 40 | <title>Consul by HashiCorp</title> | %t [INFO]  agent: Consul agent running!
  envoy | 10000 9901 | 0.3 | 30 | - | [%t][1][info][main] [source/server/server.cc:993] starting main dispatch loop
  fluentd | 24224 | 1 | 60 | - | %t [info]: #0 fluentd worker is now running worker=0
  grafana | 3000 | 3 | 90 | <title>Grafana</title> | logger=http.server t=%t level=info msg="HTTP Server Listen" address=[::]:3000 protocol=http
  jaeger | 16686 4317 4318 | 0.3 | 25 | <title>Jaeger UI</title> | {"level":"info","msg":"Everything is ready. Begin running and processing data."}
  keycloak | 8080 9000 | 12 | 500 | <title>Welcome to Keycloak</title> | %t INFO  [io.quarkus] (main) Keycloak on JVM (powered by Quarkus) started in 11.2s. Listening on: http://0.0.0.0:8080
  kibana | 5601 | 20 | 600 | - | [%t][INFO ][http.server.Kibana] http server running at http://0.0.0.0:5601
  kong | 8000 8001 8443 8444 | 3 | 200 | {"message":"no Route matched with those values"} | %t [notice] 1#0: start worker processes
  loki | 3100 | 1 | 60 | - | level=info ts=%t caller=loki.go:505 msg="Loki started"
  node-exporter | 9100 | 0.1 | 10 | <title>Node Exporter</title> | time=%t level=INFO source=tls_config.go:347 msg="Listening on" address=[::]:9100
  opentelemetry-collector-contrib | 4317 4318 8888 | 0.3 | 40 | - | %t info service@v0.120.0/service.go:275 Everything is ready. Begin running and processing data.
  prometheus | 9090 | 1.5 | 45 | <title>Prometheus Time Series Collection and Processing Server</title> | time=%t level=INFO source=main.go:1273 msg="Server is ready to receive web requests."
  pushgateway | 9091 | 0.1 | 10 | <title>Prometheus Pushgateway</title> | time=%t level=INFO source=tls_config.go:347 msg="Listening on" address=[::]:9091
  vault | 8200 8201 | 0.3 | 60 | <title>Vault</title> | ==> Vault server started! Log data will stream in below:
  zipkin | 9411 | 3 | 250 | <title>Zipkin</title> | %t INFO [/] 1 --- [oss-http-*:9411] c.l.a.s.Server : Serving HTTP at /0.0.0.0:9411
`;

/** Web applications. */
const pages = (): string => `
  adminer | 8080 | 0.3 | 12 | <title>Login - Adminer</title> | [%t] PHP 8.4.15 Development Server (http://[::]:8080) started
  argocd | 8080 8083 | 2 | 80 | <title>Argo CD</title> | time="%t" level=info msg="argocd serving on port 8080"
  aspnetapp | 8080 | 1 | 40 | <title>Home page - aspnetapp</title> | info: Microsoft.Hosting.Lifetime[14] Now listening on: http://[::]:8080
  caddy | 80 443 2019 | 0.2 | 14 | <title>Caddy works!</title> | {"level":"info","msg":"serving initial configuration"}
  code-server | 8080 | 1 | 80 | <title>code-server login</title> | [%t] info  HTTP server listening on http://0.0.0.0:8080/
  dashboard | 9090 8443 | 0.5 | 25 | <title>Kubernetes Dashboard</title> | %t Serving insecurely on HTTP port: 9090
  docker-2048 | 80 | 0.1 | 5 | <title>2048</title> | %t [notice] 1#1: start worker processes
  docker-getting-started | 80 | 0.2 | 5 | <title>Getting Started</title> | %t [notice] 1#1: start worker processes
  drupal | 80 | 1 | 50 | <title>Choose language</title> | AH00094: Command line: 'apache2 -D FOREGROUND'
  getting-started | 80 | 0.2 | 5 | <title>Getting Started</title> | %t [notice] 1#1: start worker processes
  ghost | 2368 | 4 | 150 | <title>Ghost</title> | [%t] INFO Ghost booted in 3.1s
  gitea | 3000 22 | 2 | 110 | <title>Installation -  Gitea: Git with a cup of tea</title> | %t cmd/web.go:304:listen() [I] Listen: http://0.0.0.0:3000
  gitlab-ce | 80 443 22 | 120 | 4000 | <title>Sign in · GitLab</title> | gitlab Reconfigured!
  hello-kubernetes | 8080 | 0.8 | 30 | <title>Hello Kubernetes!</title> | Listening on: http://0.0.0.0:8080
  jenkins | 8080 50000 | 15 | 450 | <title>Sign in [Jenkins]</title> | %t [id=30]  INFO  hudson.lifecycle.Lifecycle#onReady: Jenkins is fully up and running
  joomla | 80 | 1 | 50 | <title>Joomla! Web Installer</title> | AH00094: Command line: 'apache2 -D FOREGROUND'
  kuard-amd64 | 8080 | 0.1 | 10 | <title>KUAR Demo</title> | %t Serving on HTTP on :8080
  localstack | 4566 | 6 | 250 | {} | Ready.
  mailhog | 1025 8025 | 0.1 | 8 | <title>MailHog</title> | [HTTP] Binding to address: 0.0.0.0:8025
  mailpit | 1025 8025 | 0.1 | 10 | <title>Mailpit</title> | time="%t" level=info msg="[http] starting on [::]:8025"
  metabase | 3000 | 25 | 700 | <title>Metabase</title> | %t INFO metabase.core :: Metabase Initialization COMPLETE
  mockserver | 1080 | 2 | 150 | - | %t 5.15.0 INFO 1080 started on port: 1080
  n8n | 5678 | 5 | 200 | <title>n8n.io - Workflow Automation</title> | n8n ready on ::, port 5678
  nextcloud | 80 | 2 | 70 | <title>Nextcloud</title> | AH00094: Command line: 'apache2 -D FOREGROUND'
  nexus3 | 8081 | 60 | 1800 | <title>Nexus Repository Manager</title> | Started Sonatype Nexus OSS
  nginx-hello | 80 | 0.1 | 5 | <title>Hello World</title> | %t [notice] 1#1: start worker processes
  node-red | 1880 | 3 | 70 | <title>Node-RED</title> | %t - [info] Started flows
  ollama | 11434 | 1 | 100 | Ollama is running | time=%t level=INFO source=routes.go:1288 msg="Listening on [::]:11434"
  petstore | 8080 | 3 | 200 | <title>Swagger UI</title> | %t INFO::main: Started @2891ms
  pgadmin4 | 80 443 | 12 | 180 | <title>pgAdmin 4</title> | [%t] [1] [INFO] Listening at: http://[::]:80 (1)
  phpmyadmin | 80 | 1 | 30 | <title>phpMyAdmin</title> | AH00094: Command line: 'apache2 -D FOREGROUND'
  portainer-ce | 9000 9443 8000 | 0.5 | 20 | <title>Portainer</title> | %t INF github.com/portainer/portainer/api/http/server.go:363 > starting HTTP server | bind_address=:9000
  redis-commander | 8081 | 1 | 50 | <title>Redis Commander: Home</title> | listening on 0.0.0.0:8081
  redisinsight | 5540 | 2 | 120 | <title>Redis Insight</title> | Server is running on http(s)://localhost:5540
  rollouts-demo | 8080 | 0.1 | 6 | <title>Argo Rollouts Demo</title> | %t Started server on :8080
  sonarqube | 9000 | 40 | 1500 | <title>SonarQube</title> | %t INFO  app[][o.s.a.SchedulerImpl] SonarQube is operational
  swagger-ui | 8080 | 0.2 | 6 | <title>Swagger UI</title> | %t [notice] 1#1: start worker processes
  tomcat | 8080 | 1.5 | 110 | - | %t INFO [main] org.apache.catalina.startup.Catalina.start Server startup in [612] milliseconds
  wiremock | 8080 8443 | 2 | 120 | - | port:                         8080
  yelb-appserver | 4567 | 1 | 40 | - | * Listening on tcp://0.0.0.0:4567
  yelb-ui | 80 | 0.3 | 8 | <title>Yelb</title> | %t [notice] 1#1: start worker processes
`;

/**
 * Each row has the name, ports, startup time in seconds, memory in Mi, start of the home page (`-` for none), and
 * startup log line.
 */
export const serverRows = (): readonly string[] =>
  [stores, guards, pages].flatMap((table) => table().trim().split('\n'));
