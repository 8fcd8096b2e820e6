import type { HttpAnswer, PacketAnswer, PacketRequest } from '../../contracts/programs.ts';
import type { Engine, Machine } from '../../engine/index.ts';
import { type Kernel, kernelOf, leadOutside } from '../../linux/index.ts';
import { PublicNames } from './names.ts';

/** The round-trip time. */
const WAY_US = 20_000;

/**
 * Simulates the Internet for programs in containers. It's created lazily, on the first packet to it. Differs: pods
 * can't reach the real Internet. Public domain names resolve, and every web server returns a placeholder page that
 * names the site.
 */
export function connectInternet(engine: Engine, machine: Machine): void {
  leadOutside(engine, () => {
    const kernel = kernelOf(engine, machine);
    if (!kernel.isOutside) listen(kernel, new PublicNames());
    return kernel;
  });
}

function listen(kernel: Kernel, names: PublicNames): void {
  kernel.isOutside = true;
  const serve = (port: number, answer: (packet: PacketRequest) => Partial<PacketAnswer>): void =>
    void kernel.host.daemons.set(port, {
      isRunning: () => true,
      answer: (packet) => ({ outcome: 'open', afterUs: WAY_US, ...answer(packet as PacketRequest) }),
    });
  serve(53, ({ path }) => ({ dns: names.answer(path) }));
  serve(80, ({ ip, host, path }) => ({ http: page(`http://${host ?? names.nameOf(ip)}${path}`), isPublic: true }));
  serve(443, ({ ip, host, path }) => ({
    http: page(`https://${host ?? names.nameOf(ip)}${path}`),
    secure: true,
    isPublic: true,
  }));
}

const page = (address: string): HttpAnswer => ({
  status: 200,
  body: `<!DOCTYPE html>
<html>
<head><title>${address}</title></head>
<body>
<h1>A page of the simulated Internet</h1>
<p>This cluster is a simulation and has no way out. Here would be ${address}</p>
</body>
</html>
`,
});
