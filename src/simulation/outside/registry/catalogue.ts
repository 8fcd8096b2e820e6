/** One repository in the simulated registries. Sizes are those of the compressed layers that are transferred. */
export interface CatalogueEntry {
  /** Without `docker.io/library/`. */
  readonly repository: string;
  /** The layer that images of one family share, with its size in bytes. */
  readonly base: readonly [name: string, sizeBytes: number];
  /** The size of the repository's own layers, by tag. The first matching pattern applies. */
  readonly sizes: readonly (readonly [tag: RegExp, sizeBytes: number])[];
  /** The image's user. Default: root. */
  readonly user?: string;
  /**
   * The tags that exist. Default: the usual tags for official images, and for others any tag that starts with a letter
   * or digit.
   */
  readonly tags?: RegExp;
}

const MB = 1_000_000;
const any = /./;
const debian = ['debian', 22 * MB] as const;
const alpine = ['alpine', 3_400_000] as const;
const scratch = ['scratch', 0] as const;

/** Sizes as published by the registries, rounded to 0.1 MB. */
export const catalogue: readonly CatalogueEntry[] = [
  {
    repository: 'nginx',
    base: debian,
    sizes: [
      [/alpine/, 14 * MB],
      [/^1\.(7|8|9|1[0-4])(\.|$)/, 22_700_000],
      [/^1\.1[5-9](\.|$)/, 28_500_000],
      [/^1\.2[0-3](\.|$)/, 34_700_000],
      [any, 50_200_000],
    ],
  },
  {
    repository: 'nginxinc/nginx-unprivileged',
    base: debian,
    sizes: [
      [/alpine/, 14 * MB],
      [any, 50 * MB],
    ],
    user: '101',
  },
  {
    repository: 'httpd',
    base: debian,
    sizes: [
      [/alpine/, 20 * MB],
      [any, 34_500_000],
    ],
  },
  {
    repository: 'redis',
    base: debian,
    sizes: [
      [/alpine/, 12 * MB],
      [any, 25_300_000],
    ],
  },
  { repository: 'memcached', base: debian, sizes: [[any, 9 * MB]] },
  {
    repository: 'postgres',
    base: debian,
    sizes: [
      [/alpine/, 90 * MB],
      [any, 129 * MB],
    ],
  },
  { repository: 'mysql', base: ['oraclelinux', 46 * MB], sizes: [[any, 138 * MB]] },
  { repository: 'mongo', base: ['ubuntu', 29 * MB], sizes: [[any, 240 * MB]] },
  { repository: 'wordpress', base: debian, sizes: [[any, 206 * MB]] },
  { repository: 'rabbitmq', base: ['ubuntu', 29 * MB], sizes: [[any, 71 * MB]] },
  {
    repository: 'node',
    base: debian,
    sizes: [
      [/alpine/, 46 * MB],
      [any, 360 * MB],
    ],
  },
  {
    repository: 'python',
    base: debian,
    sizes: [
      [/alpine|slim/, 24 * MB],
      [any, 360 * MB],
    ],
  },
  { repository: 'mariadb', base: ['ubuntu', 29 * MB], sizes: [[any, 88 * MB]] },
  {
    repository: 'golang',
    base: debian,
    sizes: [
      [/alpine/, 72 * MB],
      [any, 270 * MB],
    ],
  },
  {
    repository: 'openjdk',
    base: debian,
    sizes: [
      [/alpine|slim/, 180 * MB],
      [any, 220 * MB],
    ],
  },
  { repository: 'traefik', base: alpine, sizes: [[any, 46 * MB]] },
  { repository: 'curlimages/curl', base: alpine, sizes: [[any, 6 * MB]], user: 'curl_user' },
  { repository: 'nicolaka/netshoot', base: alpine, sizes: [[any, 190 * MB]] },
  { repository: 'hashicorp/http-echo', base: scratch, sizes: [[any, 3_900_000]], user: 'nonroot' },
  { repository: 'traefik/whoami', base: scratch, sizes: [[any, 3 * MB]] },
  { repository: 'stefanprodan/podinfo', base: alpine, sizes: [[any, 22 * MB]], user: 'app' },
  {
    repository: 'gcr.io/google-samples/kubernetes-bootcamp',
    tags: /^v1$/,
    base: debian,
    sizes: [[any, 58 * MB]],
  },
  {
    repository: 'jocatalin/kubernetes-bootcamp',
    tags: /^(v1|v2|latest)$/,
    base: debian,
    sizes: [[any, 58 * MB]],
  },
  { repository: 'perl', base: debian, sizes: [[any, 330 * MB]] },
  { repository: 'busybox', base: scratch, sizes: [[any, 2_200_000]] },
  { repository: 'alpine', base: alpine, sizes: [[any, 0]] },
  { repository: 'bash', base: alpine, sizes: [[any, 3 * MB]] },
  { repository: 'debian', base: debian, sizes: [[any, 27 * MB]] },
  { repository: 'ubuntu', base: ['ubuntu', 29 * MB], sizes: [[any, 0]] },
  { repository: 'hello-world', base: scratch, sizes: [[any, 2_500]] },
  { repository: 'fluentd', base: debian, sizes: [[any, 40 * MB]] },
  { repository: 'polinux/stress', base: alpine, sizes: [[any, 3_500_000]] },
  { repository: 'vish/stress', base: scratch, sizes: [[any, 1_600_000]] },
  {
    repository: 'registry.k8s.io/coredns/coredns',
    tags: /^v1\.\d{1,2}\.\d$/,
    base: scratch,
    sizes: [[any, 18_600_000]],
    user: 'nonroot',
  },
  ...(
    [
      ['kube-apiserver', 28_700_000],
      ['kube-controller-manager', 26_200_000],
      ['kube-scheduler', 20_700_000],
      ['kube-proxy', 30_900_000],
    ] as const
  ).map(([name, size]) => ({
    repository: `registry.k8s.io/${name}`,
    tags: /^v1\.\d{1,2}\.\d{1,2}$/,
    base: scratch,
    sizes: [[any, size]] as const,
  })),
  {
    repository: 'ghcr.io/flannel-io/flannel',
    tags: /^v0\.\d{1,2}\.\d{1,2}$/,
    base: alpine,
    sizes: [[any, 28 * MB]],
  },
  {
    repository: 'registry.k8s.io/metrics-server/metrics-server',
    tags: /^v0\.\d\.\d$/,
    base: scratch,
    sizes: [[any, 19 * MB]],
  },
  {
    repository: 'registry.k8s.io/etcd',
    tags: /^3\.\d\.\d{1,2}-\d$/,
    base: scratch,
    sizes: [[any, 57_700_000]],
  },
  {
    repository: 'registry.k8s.io/ingress-nginx/controller',
    tags: /^v[01]\.\d{1,2}\.\d$/,
    base: alpine,
    sizes: [[any, 100 * MB]],
    user: 'www-data',
  },
  {
    repository: 'registry.k8s.io/ingress-nginx/kube-webhook-certgen',
    base: scratch,
    sizes: [[any, 24 * MB]],
    user: '65532',
  },
  {
    repository: 'ghcr.io/nginx/nginx-gateway-fabric',
    tags: /^1\.\d{1,2}\.\d$/,
    base: scratch,
    sizes: [[any, 60 * MB]],
    user: '102',
  },
  {
    repository: 'registry.k8s.io/pause',
    tags: /^(latest|[1-3]\.\d{1,2}(\.\d)?)$/,
    base: scratch,
    sizes: [[any, 320_000]],
  },
  {
    repository: 'registry.k8s.io/e2e-test-images/agnhost',
    tags: /^2\.\d{1,2}(\.\d)?$/,
    base: alpine,
    sizes: [[any, 50 * MB]],
  },
  {
    repository: 'registry.k8s.io/echoserver',
    tags: /^1\.(\d|10)$/,
    base: ['ubuntu', 29 * MB],
    sizes: [[any, 14 * MB]],
  },
  {
    repository: 'registry.k8s.io/hpa-example',
    tags: /^latest$/,
    base: debian,
    sizes: [[any, 180 * MB]],
  },
  {
    repository: 'registry.k8s.io/nginx-slim',
    tags: /^0\.\d{1,2}$/,
    base: debian,
    sizes: [[any, 80 * MB]],
  },
  {
    repository: 'gcr.io/google-samples/hello-app',
    tags: /^[12]\.0$/,
    base: scratch,
    sizes: [[any, 11_500_000]],
    user: 'nonroot',
  },
  {
    repository: 'gcr.io/google-samples/gb-frontend',
    tags: /^v\d$/,
    base: debian,
    sizes: [[any, 160 * MB]],
  },
  {
    repository: 'quay.io/prometheus/prometheus',
    base: scratch,
    sizes: [[any, 105 * MB]],
    user: 'nobody',
  },
];

/** The size and startup time of images that aren't listed. */
export const unknownEntry: CatalogueEntry = {
  repository: '',
  base: debian,
  sizes: [[any, 38 * MB]],
};
