// Adds the package's command and library to the page's build, so that they use its chunks of the simulation. What only
// they use goes to server/, which needs no other packages.
import { copyFileSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { builtinModules } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { esmExternalRequirePlugin, type Plugin } from 'vite';
import { commandUsages } from '../bin/commands.mjs';
import { root } from './setup.mjs';

const server = join(root, 'server');
const ENTRIES = { cli: 'src/hosts/node/cli.ts', library: 'src/library/index.ts' };

function write(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}

export const serverEntries: Plugin = {
  name: 'kubeglass:server-entries',
  apply: 'build',
  enforce: 'pre',
  config: () => ({
    // A build for browsers would replace `process.env` with an empty object.
    environments: { client: { keepProcessEnv: true } },
    define: { 'process.env.NODE_ENV': '"production"' },
    // For a browser, this package has only a stub.
    resolve: { alias: { ws: fileURLToPath(import.meta.resolve('ws')) } },
    build: {
      rolldownOptions: {
        plugins: [esmExternalRequirePlugin({ external: [/^node:/, ...builtinModules] })],
      },
    },
  }),
  resolveId: {
    filter: { id: new RegExp(`^(node:.*|${builtinModules.join('|')})$`) },
    handler: (id, _importer, { kind }) =>
      kind === 'require-call' ? null : { id, external: true, moduleSideEffects: false },
  },
  buildStart() {
    for (const [name, id] of Object.entries(ENTRIES))
      this.emitFile({ type: 'chunk', id: join(root, id), fileName: `server/${name}.mjs`, preserveSignature: 'strict' });
  },
  generateBundle: {
    order: 'post',
    handler(_options, bundle) {
      rmSync(server, { recursive: true, force: true });
      for (const [name, file] of Object.entries(bundle)) {
        if (file.type !== 'chunk' || !name.startsWith('server/')) continue;
        write(join(root, name), file.code.replaceAll('../assets/', '../dist/assets/'));
        delete bundle[name];
      }
      copyFileSync(join(root, 'src/library/api.ts'), join(server, 'library.d.mts'));
      for (const [name, text] of commandUsages()) write(join(server, `${name}.usage.txt`), `${text}\n`);
    },
  },
};
