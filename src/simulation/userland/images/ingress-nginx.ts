import type { Image } from './image.ts';
import { mebibytes } from './serve.ts';
import { unknown } from './unknown.ts';

const SECOND_US = 1_000_000;

/**
 * The ingress-nginx controller calls the API server, so it runs as a daemon beside its container. See
 * `../ingress-nginx/controller.ts`. Other projects also have images named `controller`.
 */
export function controller(tag: string, repository: string): Image {
  if (!/(^|\/)ingress-nginx\/controller$/.test(repository)) return unknown(tag, repository);
  return {
    entrypoint: ['/usr/bin/dumb-init', '--'],
    cmd: ['/nginx-ingress-controller'],
    programs: {
      // The preStop hook keeps nginx serving clients that don't know yet that the pod is terminating.
      'wait-shutdown': function* () {
        yield 10 * SECOND_US;
        return 0;
      },
    },
    daemon: {
      name: 'ingress-nginx',
      ports: [80, 443, 8443, 10254],
      terminate: { exitCode: 0, afterUs: SECOND_US },
      readsFiles: true,
    },
    files: { '/etc/nginx/nginx.conf': '' },
    needs: { memoryBytes: mebibytes(70), cpuMillicores: 3 },
  };
}

/**
 * The program that the documented manifests run once to set up the controller's webhook. See
 * `../ingress-nginx/certgen.ts`.
 */
export const webhookCertgen = (): Image => ({
  entrypoint: ['/kube-webhook-certgen'],
  isBare: true,
  daemon: { name: 'webhook-certgen', ports: [], terminate: { exitCode: 2, afterUs: 0 }, readsFiles: true },
  needs: { memoryBytes: mebibytes(8), cpuMillicores: 1 },
});
