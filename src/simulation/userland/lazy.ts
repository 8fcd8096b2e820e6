import { regexpModule } from '../apimachinery/regexp/lazy.ts';
import { LazyModule } from '../loading/lazy-module.ts';

export const shellModule = new LazyModule('shell', () => import('./shell/language.ts'));
export const toolsModule = new LazyModule('container tools', () => import('./tools/containers.ts'));
export const imagesModule = new LazyModule('container images', () => import('./images/families.ts'));
export const daemonsModule = new LazyModule('add-ons', () => import('./daemons/index.ts'));
export const pythonModule = new LazyModule('Python', () => import('./python/python.ts'));
export const javascriptModule = new LazyModule('JavaScript', () => import('./javascript/javascript.ts'));
export const nginxNotesModule = new LazyModule('nginx notes', () => import('./nginx/notes.ts'));
export const jqModule = new LazyModule('jq', () => import('./tools/jq/jq.ts'));

/** Everything that a program in a container can need. */
export const programModules: readonly LazyModule[] = [
  shellModule,
  toolsModule,
  imagesModule,
  pythonModule,
  javascriptModule,
  regexpModule,
  nginxNotesModule,
];
