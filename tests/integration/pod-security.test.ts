import { describe, expect, test } from 'vitest';
import { ApiWorld, type Loose, pod, words } from './api-world.ts';

const P = 'pod-security.kubernetes.io/';
const label = (world: ApiWorld, labels: Record<string, string | null>): Loose =>
  world.patch('namespaces', 'default', {
    metadata: { labels: Object.fromEntries(Object.entries(labels).map(([key, value]) => [P + key, value])) },
  });

const refusal = (level: string, spec: object, container: object = {}, metadata: object = {}): string => {
  const world = new ApiWorld();
  label(world, { enforce: level.split(':')[0], 'enforce-version': level.split(':')[1] ?? 'latest' });
  const answer = world.create(pod('x', spec, container, metadata));
  return answer.code === 201
    ? 'admitted'
    : answer.body.message.replace(/^pods "x" is forbidden: violates PodSecurity /, '');
};

const hardened = {
  securityContext: {
    allowPrivilegeEscalation: false,
    runAsNonRoot: true,
    capabilities: { drop: ['ALL'] },
    seccompProfile: { type: 'RuntimeDefault' },
  },
};
const within = (securityContext: object): object => ({
  securityContext: { ...hardened.securityContext, ...securityContext },
});

describe('enforced levels', () => {
  test('restricted says all that a plain pod lacks, as kubectl prints it', () => {
    const world = new ApiWorld();
    label(world, { enforce: 'restricted' });
    expect(words(world.create(pod('x')))).toBe(
      '403 Forbidden: pods "x" is forbidden: violates PodSecurity "restricted:latest": allowPrivilegeEscalation != false (container "c" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities (container "c" must set securityContext.capabilities.drop=["ALL"]), runAsNonRoot != true (pod or container "c" must set securityContext.runAsNonRoot=true), seccompProfile (pod or container "c" must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost")',
    );
    expect(world.create(pod('y', {}, hardened)).code).toBe(201);
  });

  test('init containers are told first, and several containers together', () => {
    expect(refusal('restricted', { initContainers: [{ name: 'i', image: 'x' }] })).toContain(
      'containers "i", "c" must set securityContext.allowPrivilegeEscalation=false',
    );
  });

  test.each<[string, object, object, string]>([
    ['host namespaces', { hostNetwork: true, hostPID: true }, {}, 'host namespaces (hostNetwork=true, hostPID=true)'],
    [
      'hostPath',
      {
        volumes: [
          { name: 'v', hostPath: { path: '/' } },
          { name: 'w', hostPath: { path: '/' } },
        ],
      },
      {},
      'hostPath volumes (volumes "v", "w")',
    ],
    [
      'host ports',
      {},
      {
        ports: [
          { containerPort: 80, hostPort: 8080 },
          { containerPort: 81, hostPort: 9090 },
        ],
      },
      'hostPort (container "c" uses hostPorts 8080, 9090)',
    ],
    [
      'privileged',
      {},
      { securityContext: { privileged: true } },
      'privileged (container "c" must not set securityContext.privileged=true)',
    ],
    [
      'capabilities',
      {},
      { securityContext: { capabilities: { add: ['NET_ADMIN', 'CHOWN'] } } },
      'non-default capabilities (container "c" must not include "NET_ADMIN" in securityContext.capabilities.add)',
    ],
    [
      'SELinux',
      { securityContext: { seLinuxOptions: { type: 'spc_t', user: 'u' } } },
      {},
      'seLinuxOptions (pod set forbidden securityContext.seLinuxOptions: type "spc_t"; user may not be set)',
    ],
    [
      'seccomp',
      { securityContext: { seccompProfile: { type: 'Unconfined' } } },
      { securityContext: { seccompProfile: { type: 'Unconfined' } } },
      'seccompProfile (pod and container "c" must not set securityContext.seccompProfile.type to "Unconfined")',
    ],
    [
      'sysctls',
      {
        securityContext: {
          sysctls: [
            { name: 'kernel.shm_rmid_forced', value: '1' },
            { name: 'kernel.msgmax', value: '1' },
          ],
        },
      },
      {},
      'forbidden sysctls (kernel.msgmax)',
    ],
    [
      'AppArmor',
      { securityContext: { appArmorProfile: { type: 'Unconfined' } } },
      {},
      'forbidden AppArmor profile (pod must not set AppArmor profile type to "Unconfined")',
    ],
  ])('baseline: %s', (_what, spec, container, text) => {
    expect(refusal('baseline', spec, container)).toBe(`"baseline:latest": ${text}`);
  });

  test.each<[string, object, object, string]>([
    [
      'another capability',
      {},
      within({ capabilities: { drop: ['ALL'], add: ['CHOWN', 'NET_BIND_SERVICE'] } }),
      'unrestricted capabilities (container "c" must not include "CHOWN" in securityContext.capabilities.add)',
    ],
    [
      'volumes',
      { volumes: [{ name: 'v', nfs: { server: 's', path: '/' } }] },
      hardened,
      'restricted volume types (volume "v" uses restricted volume type "nfs")',
    ],
    [
      'root by name',
      { securityContext: { runAsNonRoot: false } },
      hardened,
      'runAsNonRoot != true (pod must not set securityContext.runAsNonRoot=false)',
    ],
    ['root by number', {}, within({ runAsUser: 0 }), 'runAsUser=0 (container "c" must not set runAsUser=0)'],
  ])('restricted: %s', (_what, spec, container, text) => {
    expect(refusal('restricted', spec, container)).toBe(`"restricted:latest": ${text}`);
  });

  test('what the pod says counts for its containers', () => {
    expect(
      refusal(
        'restricted',
        { securityContext: { runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' } } },
        { securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } } },
      ),
    ).toBe('admitted');
  });

  test('a version keeps the rules of its time', () => {
    expect(
      refusal(
        'restricted:v1.21',
        {},
        {
          securityContext: {
            allowPrivilegeEscalation: false,
            runAsNonRoot: true,
            seccompProfile: { type: 'RuntimeDefault' },
          },
        },
      ),
    ).toBe('admitted');
    expect(
      refusal(
        'restricted:v1.22',
        {},
        {
          securityContext: {
            allowPrivilegeEscalation: false,
            runAsNonRoot: true,
            seccompProfile: { type: 'RuntimeDefault' },
          },
        },
      ),
    ).toMatch(/^"restricted:v1.22": unrestricted capabilities/);
    expect(refusal('restricted:v1.22', {}, within({ runAsUser: 0 }))).toBe('admitted');
    const sysctl = { securityContext: { sysctls: [{ name: 'net.ipv4.tcp_keepalive_time', value: '1' }] } };
    expect([refusal('baseline:v1.28', sysctl), refusal('baseline:v1.29', sysctl)]).toEqual([
      '"baseline:v1.28": forbidden sysctls (net.ipv4.tcp_keepalive_time)',
      'admitted',
    ]);
  });

  test('an update that changes no image is let through, another image is checked', () => {
    const world = new ApiWorld();
    world.made(pod('x'));
    label(world, { enforce: 'restricted' });
    expect(world.patch('pods', 'x', { metadata: { labels: { a: 'b' } } }).code).toBe(200);
    expect(
      words(
        world.ask({
          verb: 'patch',
          resource: 'pods',
          name: 'x',
          contentType: 'application/strategic-merge-patch+json',
          body: { spec: { containers: [{ name: 'c', image: 'other' }] } },
        }),
      ),
    ).toMatch(/^403 Forbidden: pods "x" is forbidden: violates PodSecurity/);
  });
});

describe('warnings', () => {
  const deployment = {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'd' },
    spec: {
      selector: { matchLabels: { a: 'b' } },
      template: {
        metadata: { labels: { a: 'b' } },
        spec: { hostNetwork: true, containers: [{ name: 'c', image: 'x' }] },
      },
    },
  };

  test('whoever enforces a level warns of it, for controllers too, unless he says otherwise', () => {
    const world = new ApiWorld();
    label(world, { enforce: 'baseline' });
    expect(world.create(deployment)).toMatchObject({
      code: 201,
      warnings: ['would violate PodSecurity "baseline:latest": host namespaces (hostNetwork=true)'],
    });
    label(world, { warn: 'privileged' });
    expect(world.create({ ...deployment, metadata: { name: 'e' } }).warnings).toBeUndefined();
  });

  test('a level that only warns lets the pod in', () => {
    const world = new ApiWorld();
    label(world, { warn: 'baseline', 'warn-version': 'v1.30' });
    expect(world.create(pod('x', { hostPID: true }))).toMatchObject({
      code: 201,
      warnings: ['would violate PodSecurity "baseline:v1.30": host namespaces (hostPID=true)'],
    });
  });

  test('a stricter level on a namespace names the pods that it would not let in', () => {
    const world = new ApiWorld();
    for (const name of ['b', 'a', 'c']) world.made(pod(name));
    world.made(pod('host', { hostNetwork: true }, hardened));
    expect(label(world, { enforce: 'restricted' }).warnings).toEqual([
      'existing pods in namespace "default" violate the new PodSecurity enforce level "restricted:latest"',
      'a (and 2 other pods): allowPrivilegeEscalation != false, unrestricted capabilities, runAsNonRoot != true, seccompProfile',
      'host: host namespaces',
    ]);
    expect(label(world, { enforce: 'baseline' }).warnings).toBeUndefined();
    expect(label(world, { enforce: null }).warnings).toBeUndefined();
  });

  test('malformed labels are refused', () => {
    const world = new ApiWorld();
    expect(words(label(world, { enforce: 'strict' }))).toBe(
      '422 Invalid: Namespace "default" is invalid: metadata.labels[pod-security.kubernetes.io/enforce]: Invalid value: "strict": must be one of privileged, baseline, restricted',
    );
    expect(
      words(
        world.create({
          apiVersion: 'v1',
          kind: 'Namespace',
          metadata: { name: 'n', labels: { [`${P}warn-version`]: '1.30' } },
        }),
      ),
    ).toBe(
      '422 Invalid: Namespace "n" is invalid: metadata.labels[pod-security.kubernetes.io/warn-version]: Invalid value: "1.30": must be "latest" or "v1.x"',
    );
  });
});
