import { Support } from '../../contracts/support.ts';

/** An instruction's flag is named like `COPY:--from`. Source: docs.docker.com/reference/dockerfile. */
export const dockerfileSupport = new Support({
  title: 'Dockerfile instructions',
  label: (name) => name.replace(':', ' '),
  implemented: `ADD ARG CMD COPY ENTRYPOINT ENV FROM RUN USER WORKDIR ADD:--chmod ADD:--chown COPY:--chmod COPY:--chown
    COPY:--from`,
  inert: `EXPOSE HEALTHCHECK LABEL MAINTAINER ADD:--link COPY:--link HEALTHCHECK:--interval HEALTHCHECK:--retries
    HEALTHCHECK:--start-interval HEALTHCHECK:--start-period HEALTHCHECK:--timeout`,
  noted: {
    [`ONBUILD SHELL STOPSIGNAL VOLUME ADD:--checksum ADD:--keep-git-dir ADD:--unpack FROM:--platform RUN:--device
      RUN:--mount RUN:--network RUN:--security`]: 'it has no effect',
  },
  unsupported: { 'ADD:--exclude COPY:--exclude COPY:--parents': 'name the files to copy one by one' },
});

/** Source: `docker buildx build --help`, and Podman's most common additions. */
export const buildFlagSupport = new Support({
  title: 'docker build flags',
  label: (name) => `build ${name}`,
  implemented: '-f --file -q --quiet -t --tag --build-arg --no-cache --target',
  inert: '--force-rm --format --label --layers --load --progress --rm --tls-verify',
  noted: {
    [`-D --debug --add-host --allow --annotation --attest --builder --cache-from --cache-to --cgroup-parent
      --compress --iidfile -m --memory --metadata-file --network --no-cache-filter --platform --provenance --pull --sbom
      --secret --shm-size --squash --ssh --ulimit`]: 'it has no effect',
    '--push': 'push the image afterward',
  },
  unsupported: { '-o --output --build-context --call --check': 'build without it' },
});

/** Source: the command references of Docker and Podman. */
export const loginFlagSupport = new Support({
  title: 'docker login and logout flags',
  implemented: '-u --username -p --password --password-stdin --authfile --compat-auth-file --get-login -a --all --help',
  inert: '--tls-verify --cert-dir --insecure-registry -v --verbose',
  unsupported: { '--secret': 'use --password-stdin' },
});
