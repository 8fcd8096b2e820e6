import { HEALTH, PORTS } from '../nginx-gateway/ports.ts';
import type { Image } from './image.ts';
import { mebibytes } from './serve.ts';

/**
 * NGINX Gateway Fabric calls the API server, so it runs as a daemon beside its container. See
 * `../nginx-gateway/controller.ts`.
 */
export const nginxGateway = (): Image => ({
  entrypoint: ['/usr/bin/gateway'],
  isBare: true,
  daemon: {
    name: 'nginx-gateway',
    ports: [...PORTS, HEALTH],
    terminate: { exitCode: 0, afterUs: 1_000_000 },
    readsFiles: true,
  },
  needs: { memoryBytes: mebibytes(60), cpuMillicores: 3 },
});
