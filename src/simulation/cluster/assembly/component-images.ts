import type { RunProgram } from '../../contracts/programs.ts';
import { notFound } from '../../userland/run.ts';
import type { KubeadmComponents } from '../configuration/kubeadm-components.ts';

const IMAGE = /^registry\.k8s\.io\/(etcd|kube-apiserver|kube-controller-manager|kube-scheduler|kube-proxy):/;
const MEBIBYTE = 1_048_576;

/** Memory in MiB and thousandths of a processor, in round figures of a small cluster. */
const needs: Readonly<Record<string, readonly [memory: number, cpu: number]>> = {
  etcd: [45, 20],
  'kube-apiserver': [250, 45],
  'kube-controller-manager': [50, 15],
  'kube-scheduler': [22, 4],
  'kube-proxy': [15, 1],
};

/** Where their health is asked for. kube-apiserver and kube-proxy listen by themselves. */
const ports: Readonly<Record<string, readonly number[]>> = {
  etcd: [2379, 2380, 2381],
  'kube-controller-manager': [10_257],
  'kube-scheduler': [10_259],
};

/** The programs of all images, and those of Kubernetes itself, which are processes of the simulation. */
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
    return {
      exec: (command, io) => kubeadmComponents.exec?.(name, command, io) ?? exec(command, io),
      ports: ports[name] ?? [],
      anyPort: false,
      onTerminate: { exitCode: 0, afterUs: 300_000 },
      daemon: name,
      ...(word.replace('/usr/local/bin/', '') === name ? {} : { startError: notFound(word) }),
      memoryBytes: memory * MEBIBYTE,
      cpuMillicores: cpu,
    };
  };
