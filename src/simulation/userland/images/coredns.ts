import { mebibytes } from './serve.ts';
import type { Image } from './image.ts';

/** CoreDNS calls the API server, so it runs as a daemon beside its container. See `../coredns/server.ts`. */
export const coredns = (): Image => ({
  entrypoint: ['/coredns'],
  isBare: true,
  daemon: { name: 'coredns', ports: [53, 8080, 8181, 9153], terminate: { exitCode: 0, afterUs: 5_000_000 } },
  needs: { memoryBytes: mebibytes(14), cpuMillicores: 2, requestCpuUs: 100 },
});
