import { splitNames } from '../../contracts/support.ts';

/** Registries whose images are all what their names say. */
const REGISTRIES =
  /(^|\.)(k8s\.io|k8s\.gcr\.io|elastic\.co|redhat\.(com|io)|suse\.com|oracle\.com|mcr\.microsoft\.com|dhi\.io)$/;

/** Accounts that package other projects' programs, and the usual paths of mirrors. */
const DISTRIBUTORS =
  /^(library|docker|(docker-?)?hub|bitnami\w*|chainguard|ubuntu|lts|alpine|linuxserver|cimg|circleci|amd64|arm(32|64)v\d|google[-_](samples|containers)|.*k8s\.(gcr\.)?io|(.*[-_])?(mirrors?|proxy|cache|remote))$/;

/** Names so specific that any account's image is a copy of the original. */
const SPECIFIC =
  /^(agnhost|netshoot|stress-ng|podinfo|(go-)?httpbin|http-echo|echo-?server|hpa-example|serve_hostname|metrics-server|volume-nfs|nfs-server-alpine|hello-kubernetes|rollouts-demo|docker-(2048|getting-started)|kubernetes-bootcamp|kube-webhook-certgen|nginx-(slim|unprivileged))$|^(kubia|kuard|gb-|yelb-|examplevotingapp_)|kubectl|dnsutils/;

/** The publishers whose account isn't named after the image. */
const PUBLISHED: ReadonlySet<string> = new Set(
  splitNames(`apache/* argoproj/* confluentinc/* coreos/* elastic/* grafana/* hashicorp/* jaegertracing/* nginxdemos/*
    nginxinc/* otel/* prom/* prometheus/* appropriate/curl axllent/mailpit byrnedo/curl cloudnative-pg/postgresql
    cockroachdb/cockroach codercom/code-server containerstack/stress containous/whoami curlimages/curl dotnet/samples
    dpage/pgadmin4 envoyproxy/envoy flannelcni/flannel fluent/fluentd haproxytech/haproxy ingress-nginx/controller
    jboss/keycloak jenkinsci/jenkins kubernetesui/dashboard kubernetes/pause libpod/alpine libpod/busybox mssql/server
    n8nio/n8n nodered/node-red opensearchproject/opensearch openzipkin/zipkin polinux/stress progrium/stress quay/busybox
    rancher/busybox rancher/curl rancher/pause redis/redisinsight rediscommander/redis-commander redislabs/redisinsight
    scylladb/scylla sonatype/nexus3 strimzi/kafka swaggerapi/* timescale/timescaledb traefik/whoami tutum/curl
    vish/stress wurstmeister/* dockersamples/* opentelemetry-collector-releases/*`),
);

/** Whether a repository, in short or full form, can be trusted to contain the program that it's named after. */
export function isFromPublisher(repository: string): boolean {
  const path = repository.split('/');
  const name = path.pop()!;
  const host = /[.:]|^localhost$/.test(path[0] ?? '') ? path.shift()! : '';
  const account = path.at(-1);
  if (account === undefined || account === 'docker.io' || REGISTRIES.test(host) || SPECIFIC.test(name)) return true;
  if (DISTRIBUTORS.test(account) || path.some((part) => /^google[-_]samples$|k8s\.io$/.test(part))) return true;
  const isProject = `${name}-`.startsWith(`${account.replace(/-io$/, '')}-`);
  return isProject || PUBLISHED.has(`${account}/*`) || PUBLISHED.has(`${account}/${name}`);
}
