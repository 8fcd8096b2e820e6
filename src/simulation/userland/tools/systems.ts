import { baseName } from '../shell/world.ts';

/** The distribution family, which determines the available packages. */
export type System = 'busybox' | 'alpine' | 'debian' | 'redhat';

const systems: readonly (readonly [RegExp, System])[] = [
  [/^busybox$/, 'busybox'],
  [/^(alpine|bash)$/, 'alpine'],
  [/^(centos|fedora|rockylinux|almalinux|amazonlinux|oraclelinux|mysql)$/, 'redhat'],
  [
    /^(ubuntu|debian|nginx|nginx-unprivileged|httpd|redis|postgres|mariadb|mongo|python|node|golang|openjdk|eclipse-temurin|perl|wordpress|memcached)$/,
    'debian',
  ],
];

/** Returns an image's distribution family, or undefined if it's unknown. */
export function systemOf(image: string): System | undefined {
  const [name, tag = ''] = baseName(image).split('@')[0].split(':');
  const system = systems.find(([pattern]) => pattern.test(name))?.[1];
  return system === 'debian' && tag.includes('alpine') ? 'alpine' : system;
}

/** The file header that marks a program installed by a package. */
export const BINARY = '\x7fELF';
