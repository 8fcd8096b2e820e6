import { describe, expect, it } from 'vitest';
import { openNode } from '../harness/busy-node.ts';

const MIB = 1_048_576;
const script = (text: string, more = {}) => ({ image: 'busybox', command: ['sh', '-c', text], ...more });
const fill = (path: string, mib: number) => `dd if=/dev/zero of=${path} bs=1M count=${mib}`;
const stress = (args: string, resources = {}) => ({
  image: 'polinux/stress',
  command: ['stress', ...args.split(' ')],
  resources,
});
const hog = (size: string, resources = {}) => stress(`--vm 1 --vm-bytes ${size} --vm-hang 0`, resources);
const column = (line: string, at: number) => parseFloat(line.trim().split(/\s+/)[at]!);

function open() {
  const node = openNode();
  const ssh = (line: string) => node.shell(`ssh node-1 '${line}' 2>&1`);
  const expectSumsToAgree = () => {
    const [, df, du] = ssh('df /; du -sx /').split('\n');
    expect(column(du!, 0)).toBe(column(df!, 2));
  };
  const uid = (name: string) => node.shell(`kubectl get pod ${name} -o jsonpath={.metadata.uid}`).trim();
  return { ...node, ssh, expectSumsToAgree, uid };
}

describe("a node's disk", () => {
  it('leads from df to the file in a writable layer', () => {
    const { shell, ssh, wait, expectSumsToAgree } = open();
    shell(`kubectl run writer --image=busybox -- sh -c "${fill('/tmp/big', 50_000)}; sleep 9999"`);
    wait(300);
    expect(ssh('df -h /; sudo du -sh /var/lib/containerd')).toMatchInlineSnapshot(`
      "Filesystem      Size  Used Avail Use% Mounted on
      /dev/vda1       100G   55G   46G  55% /
      49G	/var/lib/containerd
      "
    `);
    expect(ssh('du -h --max-depth=1 / | sort -h | tail -3; du -sh /var/lib/containerd/*')).toMatchInlineSnapshot(`
      "6.1G	/usr
      49G	/var
      55G	/
      2.1M	/var/lib/containerd/io.containerd.content.v1.content
      49G	/var/lib/containerd/io.containerd.snapshotter.v1.overlayfs
      "
    `);
    expect(ssh('du -m /var/lib/containerd/*/snapshots/*/fs/tmp/*')).toMatch(/^50000\t.*\/big\n$/);
    expect(ssh('ls /var/lib/containerd/*/blobs/sha256')).toMatch(/^([0-9a-f]{64}\s+)+$/);
    expectSumsToAgree();
    ssh('rm /var/lib/containerd/*/snapshots/*/fs/tmp/big');
    expect(shell('kubectl exec writer -- ls /tmp')).toBe('');
    expect(ssh('rm -rf /var/lib/containerd /var/log')).toContain("isn't simulated, so they were kept");
    expectSumsToAgree();
  });

  it('counts emptyDirs, hostPaths and logs once, and a tmpfs separately', () => {
    const { pod, ssh, wait, uid, expectSumsToAgree } = open();
    const volumes = [
      { name: 'cache', emptyDir: {} },
      { name: 'fast', emptyDir: { medium: 'Memory', sizeLimit: '64Mi' } },
      { name: 'host', hostPath: { path: '/srv' } },
    ];
    const volumeMounts = volumes.map(({ name }) => ({ name, mountPath: `/${name}` }));
    const writes = `${fill('/cache/a', 700)}; ${fill('/fast/b', 32)}; ${fill('/host/c', 90)}; seq 3000; sleep 9999`;
    pod('app', [script(writes, { volumeMounts }), script('seq 100; exit 1')], { volumes });
    wait(60);
    const enter = `cd /var/lib/kubelet/pods/${uid('app')}/volumes/*empty-dir`;
    expect(ssh(`${enter}; du -sm * /srv`)).toBe('700\tcache\n32\tfast\n90\t/srv\n');
    expect(ssh(`${enter}; df -h fast`)).toMatch(/tmpfs +64M +32M +32M +50%/);
    expect(column(ssh('du -s /var/log/pods/default_app_*/c0'), 0)).toBeGreaterThan(130);
    expectSumsToAgree();
    expect(ssh(`${enter}; : > cache/a; du -s cache`)).toBe('0\tcache\n');
    expectSumsToAgree();
  });

  it("agrees with the eviction message, and recovers when the fault's file is removed", () => {
    const { answer, pod, shell, ssh, wait, expectSumsToAgree } = open();
    pod('app', [script('sleep 9999')]);
    wait(20);
    ssh('df');
    answer({ type: 'fault', fault: 'fill-disk', target: 'node-1' });
    const availableKib = column(ssh('df / | tail -1'), 3);
    wait(90);
    expect(shell('kubectl get pod app -o jsonpath={.status.message}')).toContain(`available: ${availableKib / MIB}Gi`);
    expect(ssh('du -sh /var/tmp/*')).toBe('89G\t/var/tmp/fill-disk\n');
    expectSumsToAgree();
    ssh('rm /var/tmp/fill-disk');
    wait(400);
    expect(shell('kubectl describe node node-1')).toMatch(/DiskPressure +False/);
  });

  it("says what a pod can't see through a hostPath", () => {
    const { pod, shell, ssh, wait } = open();
    const volumes = [{ name: 'host', hostPath: { path: '/' } }];
    pod('debug', [script('sleep 9999', { volumeMounts: [{ name: 'host', mountPath: '/host' }] })], { volumes });
    wait(20);
    expect(shell('kubectl exec debug -- du -sh /host/var 2>&1')).toContain('run ssh NODE du');
    expect(shell('kubectl exec debug -- chroot /host free -m')).toBe(ssh('free -m'));
  });
});

describe("a node's memory", () => {
  it('is the same in free, in a container and in kubectl top', () => {
    const { pod, shell, ssh, top, wait } = open();
    pod('hog', [hog('2G')]);
    wait(120);
    expect(column(ssh('free -m | grep Mem'), 2)).toBe(column(shell('kubectl top node node-1 --no-headers'), 3));
    expect(shell('kubectl exec hog -- cat /proc/meminfo')).toBe(ssh('cat /proc/meminfo'));
    const currentBytes = Number(shell('kubectl exec hog -- cat /sys/fs/cgroup/memory.current'));
    expect(Math.floor(currentBytes / MIB)).toBe(top('hog').memory);
    expect(ssh('free -h')).toMatchInlineSnapshot(`
      "              total        used        free      shared  buff/cache   available
      Mem:          8.0Gi       2.3Gi       5.6Gi          0B          0B       5.6Gi
      Swap:            0B          0B          0B
      "
    `);
  });

  it('logs a kill at a memory limit', () => {
    const { pod, ssh, uid, wait } = open();
    pod('hog', [hog('250M', { limits: { memory: '100Mi' } })], { restartPolicy: 'Never' });
    wait(30);
    const log = ssh('dmesg');
    expect(log).toContain(`oom_memcg=/kubepods/pod${uid('hog')}/`);
    expect(log).toMatch(/\[ +\d+\.\d{6}\] Memory cgroup out of memory: Killed process \d+ \(stress\) .*rss:102400kB/);
    expect(ssh('sudo dmesg -T -l err')).toMatch(/^\[Wed Jan {2}1 00:00:\d\d 2025\] Memory cgroup.*\n$/);
    expect(ssh('journalctl -k -o cat')).toBe(ssh('dmesg -t'));
    expect(ssh('journalctl')).toContain('node-1 kernel: stress invoked oom-killer');
    expect(ssh('dmesg -C')).toContain("doesn't simulate -C");
  });

  it('logs the process that the SystemOOM event names', () => {
    const { pod, shell, ssh, wait } = open();
    pod('hog', [hog('9G')], { restartPolicy: 'Never' });
    wait(60);
    const [, name, pid] = /victim process: (\S+), pid: (\d+)/.exec(shell('kubectl get events -A'))!;
    expect(ssh('dmesg')).toContain(`] Out of memory: Killed process ${pid} (${name})`);
    expect(ssh('dmesg')).toContain(',global_oom,');
  });
});

describe("a container's CPU time", () => {
  it('is the same in cpu.stat, crictl stats and kubectl top', () => {
    const { pod, shell, ssh, top, wait } = open();
    pod('busy', [stress('--cpu 1', { limits: { cpu: '250m' } })]);
    wait(120);
    const lines = shell('kubectl exec busy -- cat /sys/fs/cgroup/cpu.stat').split('\n');
    const stat = (name: string) =>
      column(
        lines.find((line) => line.startsWith(name))!,
        1,
      );
    expect(stat('nr_throttled') / stat('nr_periods')).toBeCloseTo(1, 1);
    expect(stat('usage_usec') / stat('nr_periods') / 100).toBeCloseTo(top('busy').cpu, -1);
    expect(column(ssh('crictl stats | grep " c0 "'), 2)).toBe(25);
    expect(shell('kubectl exec busy -- cat /sys/fs/cgroup/cpu.weight')).toBe('10\n');
  });

  it('has a quota of at least a millisecond', () => {
    const { pod, shell, wait } = open();
    pod('tiny', [script('sleep 9999', { resources: { limits: { cpu: '2m' } } })]);
    wait(30);
    expect(shell('kubectl exec tiny -- cat /sys/fs/cgroup/cpu.max')).toBe('1000 100000\n');
  });
});
