/** Matches the published forms of a version: numbers with up to two digits per part, dates, and digests. */
const version = /^(sha256:[0-9a-f]{64}|v?\d{1,2}(\.\d{1,2}){0,3}|\d\.\d\.\d{4}|\d{8}|v\d{8})$/;
/** The words that official images' tags consist of, each with an optional number after it. */
const words = new Set(
  `latest stable mainline alpine slim trixie bookworm bullseye buster stretch jessie sid testing unstable oldstable focal jammy noble bionic xenial trusty plucky
  questing oracular mantic lunar devel rolling lts current edge glibc musl uclibc linux perl otel management apache fpm php cli zts debian ubuntu oracle oraclelinux
  ubi rc beta alpha hydrogen iron jod krypton gallium fermium erbium dubnium carbon boron argon scratch windowsservercore nanoserver ltsc jdk jre ea jammy hotspot
  openj9 standalone fastcgi ce ee community enterprise dind rootless git buildpack onbuild passenger temurin corretto backports
  builder eclipse innovation community core data meta`.split(/\s+/),
);

/**
 * The newest patch of each minor version, for the images that learners mistype most. `+` means that more may be
 * released, so the number is a little higher than the real newest one. Node.js and Go are listed by minor version,
 * because every patch was published.
 */
const releases: Readonly<Record<string, string>> = {
  nginx: `1.7.12 1.8.1 1.9.15 1.10.3 1.11.13 1.12.2 1.13.12 1.14.2 1.15.12 1.16.1 1.17.10 1.18.0 1.19.10 1.20.2 1.21.6 1.22.1 1.23.4 1.24.0 1.25.5 1.26.3 1.27.5
    1.28.9+ 1.29.9+ 1.30.9+ 1.31.9+`,
  httpd: '2.2.34 2.4.70+',
  redis:
    '2.6.17 2.8.23 3.0.7 3.2.12 4.0.14 5.0.14 6.0.20 6.2.22+ 7.0.15 7.2.15+ 7.4.9+ 8.0.9+ 8.2.9+ 8.4.9+ 8.6.9+ 8.8.9+',
  busybox:
    '1.21.1 1.22.1 1.23.2 1.24.2 1.25.1 1.26.2 1.27.2 1.28.4 1.29.3 1.30.1 1.31.1 1.32.1 1.33.1 1.34.1 1.35.0 1.36.1 1.37.0+ 1.38.0+',
  alpine: `2.6 2.7 3.1.4 3.2.3 3.3.3 3.4.6 3.5.3 3.6.5 3.7.3 3.8.5 3.9.6 3.10.9 3.11.13 3.12.12 3.13.12 3.14.10 3.15.11 3.16.9 3.17.10 3.18.12 3.19.9 3.20.9+ 3.21.9+
    3.22.9+ 3.23.9+ 3.24.9+`,
  postgres:
    '8.4.22 9.0.23 9.1.24 9.2.24 9.3.25 9.4.26 9.5.25 9.6.24 10.23 11.22 12.22 13.23 14.25+ 15.20+ 16.16+ 17.12+ 18.9+',
  mysql: '5.5.62 5.6.51 5.7.44 8.0.46+ 8.1.0 8.2.0 8.3.0 8.4.12+ 9.0.1 9.1.0 9.2.0 9.3.0 9.4.0 9.5.0 9.6.0+ 9.7.0+',
  mariadb: `5.5.64 10.0.38 10.1.48 10.2.44 10.3.39 10.4.34 10.5.29 10.6.30+ 10.7.8 10.8.8 10.9.8 10.10.7 10.11.20+ 11.0.6 11.1.6 11.2.6 11.3.2 11.4.15+ 11.5.2 11.6.2
    11.7.2 11.8.9+ 12.0.2 12.1.9+ 12.2.9+ 12.3.9+`,
  mongo: '2.4.14 2.6.12 3.0.15 3.2.21 3.4.24 3.6.23 4.0.28 4.2.24 4.4.30 5.0.32 6.0.30+ 7.0.35+ 8.0.25+ 8.2.9+ 8.3.9+',
  python: '2.7.18 3.3.7 3.4.10 3.5.10 3.6.15 3.7.17 3.8.20 3.9.25 3.10.25+ 3.11.20+ 3.12.19+ 3.13.19+ 3.14.9+ 3.15.0+',
  node: '0.10 0.12 4.9 5.12 6.17 7.10 8.17 9.11 10.24 11.15 12.22 13.14 14.21 15.14 16.20 17.9 18.20 19.9 20.25+ 21.7 22.25+ 23.11 24.20+ 25.10+ 26.9+',
  golang: '1.27+',
  ubuntu: `10.04 12.04.5 12.10 13.04 13.10 14.04.5 14.10 15.04 15.10 16.04 16.10 17.04 17.10 18.04 18.10 19.04 19.10 20.04 20.10 21.04 21.10 22.04 22.10 23.04 23.10
    24.04 24.10 25.04 25.10 26.04+ 26.10+`,
  debian: '6.0.10 7.11 8.11 9.13 10.13 11.11+ 12.15+ 13.9+',
  rabbitmq: '3.13 4.9+',
  memcached: '1.6',
  centos: '5.11 6.10 7.9 8.4',
};
/** For these images, all patches and all minor versions of the listed majors were published. */
const lenient = new Set(['node', 'golang', 'rabbitmq', 'memcached', 'centos']);
/** Images whose versions start with `v`. */
const withV = new Set(['traefik', 'fluentd', 'cassandra']);
/** Images that never had a `latest` tag. */
const withoutLatest = new Set(['elasticsearch', 'kibana', 'logstash']);

/** Whether an official image, such as `nginx`, has a tag. */
export function hasOfficialTag(name: string, tag: string): boolean {
  if (tag === 'latest') return !withoutLatest.has(name);
  if (tag.startsWith('sha256:')) return version.test(tag);
  return tag
    .split('-')
    .every((part, i) =>
      i === 0 && version.test(part)
        ? isPublished(name, part)
        : words.has(part.replace(/[\d.]+$/, '')) || (i > 0 && /^[a-z]*\d[\w.]*$/.test(part)),
    );
}

function isPublished(name: string, tag: string): boolean {
  if (tag.startsWith('v') && !withV.has(name)) return false;
  const known = releases[name];
  if (known === undefined || /^\d{8}$/.test(tag)) return true;
  const asked = tag.replace('v', '').split('.').map(Number);
  // Ubuntu is released in April and October, and there is no `ubuntu:22`.
  if (name === 'ubuntu' && !/^\d\d\.(04|10)/.test(tag)) return false;
  return known
    .split(/\s+/)
    .some((entry) => isIn(asked, entry.replace('+', '').split('.').map(Number), lenient.has(name)));
}

/** Whether a version is covered by a table entry: all parts but the last are equal, and the last is no greater. */
function isIn(asked: readonly number[], newest: readonly number[], isLenient: boolean): boolean {
  if (asked.length > newest.length && !isLenient) return false;
  const last = newest.length - 1;
  return newest.every((part, i) => asked[i] === undefined || (i === last ? asked[i] <= part : asked[i] === part));
}
