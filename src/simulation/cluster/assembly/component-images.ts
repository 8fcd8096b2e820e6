import type { RunProgram } from '../../contracts/programs.ts';
import { notFound } from '../../contracts/exec-error.ts';
import type { KubeadmComponents } from '../configuration/kubeadm-components.ts';

const IMAGE = /^registry\.k8s\.io\/(etcd|kube-apiserver|kube-controller-manager|kube-scheduler|kube-proxy):/;
const MEBIBYTE = 1_048_576;

/** Approximate usage in a small cluster: memory in MiB and CPU in millicores. */
const needs: Readonly<Record<string, readonly [memory: number, cpu: number]>> = {
  etcd: [45, 20],
  'kube-apiserver': [250, 45],
  'kube-controller-manager': [50, 15],
  'kube-scheduler': [22, 4],
  'kube-proxy': [15, 1],
};

/** The ports that health probes connect to. kube-apiserver and kube-proxy open their own. */
const ports: Readonly<Record<string, readonly number[]>> = {
  etcd: [2379, 2380, 2381],
  'kube-controller-manager': [10_257],
  'kube-scheduler': [10_259],
};

/** Extends `run` with the images of Kubernetes' components, whose containers wrap the simulated components. */
export const withKubernetes =
  (run: RunProgram, kubeadmComponents: KubeadmComponents): RunProgram =>
  (spec) => {
    const name = IMAGE.exec(spec.image)?.[1];
    if (name === undefined) return run(spec);
    const [word = name] = spec.command;
    // Of these images, only etcd's has other programs.
    if (name === 'etcd' && /^(.*\/)?((ba)?sh|etcd[cu]tl)$/.test(word)) return run(spec);
    const [memory, cpu] = needs[name];
    const { exec } = run(spec);
    const canStart = word.replace('/usr/local/bin/', '') === name || spec.leniency?.ignoresComponentConfiguration;
    return {
      exec: (command, io) => kubeadmComponents.exec?.(name, command, io) ?? exec(command, io),
      ports: ports[name] ?? [],
      anyPort: false,
      onTerminate: { exitCode: 0, afterUs: 300_000 },
      daemon: name,
      ...(canStart ? {} : { startError: notFound(word) }),
      memoryBytes: memory * MEBIBYTE,
      cpuMillicores: cpu,
    };
  };
