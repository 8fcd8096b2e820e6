import { splitNames } from '../../contracts/support.ts';
import { baseName } from '../shell/world.ts';
import { systemOf } from './systems.ts';
import { isDistroless } from '../images/contents.ts';

/** Source: `busybox --list`, without most programs for hardware and for booting. */
const BUSYBOX = `[ [[ add-shell addgroup adduser ar arch arp arping ash awk base32 base64 basename bc blkid blockdev brctl
  bunzip2 bzcat bzip2 cal cat chattr chgrp chmod chown chpasswd chroot chrt cksum clear cmp comm cp cpio crond crontab
  cut date dc dd delgroup deluser depmod df diff dirname dmesg dnsdomainname dos2unix du echo ed egrep env expand expr
  factor fallocate false fdisk fgrep find flock fold free fsck fstrim fsync ftpget ftpput fuser getopt grep groups gunzip
  gzip halt hd head hexdump hostid hostname hwclock id ifconfig ifdown ifup init insmod install ionice iostat ip ipaddr
  ipcalc ipcrm ipcs iplink ipneigh iproute iprule kill killall last less link ln logger login logname losetup ls lsattr
  lsmod lsof lzcat lzma md5sum mkdir mkfifo mknod mkpasswd mkswap mktemp modinfo modprobe more mount mountpoint mpstat
  mv nc netstat nice nl nohup nologin nproc nsenter nslookup ntpd od passwd paste patch pgrep pidof ping ping6
  pivot_root pkill pmap poweroff printenv printf ps pstree pwd pwdx readlink realpath reboot renice reset rev rm rmdir
  rmmod route run-parts sed seq setpriv setsid sh sha1sum sha256sum sha512sum shred shuf sleep sort split stat strings
  stty su sum swapoff swapon sync sysctl syslogd tac tail tar taskset tee test tftp time timeout top touch tr traceroute
  traceroute6 tree true truncate tty umount uname unexpand uniq unix2dos unlink unshare unxz unzip uptime usleep
  uudecode uuencode vi watch wc wget which who whoami whois xargs xxd xzcat yes zcat`;

/** GNU coreutils, util-linux and the other required packages. */
const GNU = `[ arch awk base32 base64 basename bash cat chgrp chmod chown chpasswd chroot cksum clear cmp comm cp csplit
  cut date dd df diff dirname dmesg du echo egrep env expand expr factor fallocate false fgrep find findmnt flock fmt
  fold getconf getent getopt grep groupadd groupdel groupmod groups gunzip gzip head hostid hostname iconv id install
  ionice join ldconfig ldd link ln locale localedef logger logname ls lsblk lscpu lsns md5sum mkdir mkfifo mknod mktemp
  more mount mountpoint mv nice nl nohup nproc nsenter numfmt od passwd paste pidof printenv printf prlimit pwd readlink
  realpath renice reset rev rm rmdir runuser sed seq setpriv setsid sh sha1sum sha256sum sha512sum shred shuf sleep sort
  split stat stdbuf stty su sum sync tac tail tar taskset tee test timeout touch tput tr true truncate tty umount uname
  unexpand uniq unlink unshare useradd userdel usermod wc whereis which who whoami xargs yes zcat`;

const bySystem = {
  busybox: `${BUSYBOX} httpd telnet`,
  alpine: `${BUSYBOX} apk getconf getent iconv ldconfig ldd`,
  debian: `${GNU} addgroup adduser apt apt-cache apt-get apt-mark dash debconf-set-selections deluser dpkg dpkg-query
    dpkg-reconfigure perl run-parts service update-alternatives`,
  redhat: `${GNU} adduser alternatives dnf microdnf rpm yum`,
};

const NETSHOOT = `ab bash calicoctl conntrack ctop curl dig ethtool file fortio fping git grpcurl host http iftop
  iperf iperf3 ipset iptables iptraf-ng ipvsadm jq ltrace mtr nft ngrep nmap nping openssl scapy socat ss ssh strace
  tcpdump tcptraceroute telnet termshark tshark vim websocat zsh`;

/** Whether a command names a shell, or a tool that distributions provide. */
export function isSystemProgram(path: string): boolean {
  if (path.includes('/') && !/^\/((usr\/)?(local\/)?s?bin|busybox)\/[^/]+$/.test(path)) return false;
  return splitNames(`${Object.values(bySystem).join(' ')} ${NETSHOOT} busybox nano ksh fish`).includes(baseName(path));
}

/** The programs of an image's distribution, simulated or not. Empty if the distribution isn't known. */
export function baseProgramsOf(image: string): readonly string[] {
  if (isDistroless(image)) return [];
  const [name] = baseName(image).split(/[:@]/);
  if (name === 'netshoot') return splitNames(`${bySystem.alpine} ${NETSHOOT}`);
  const system = name === 'curl' ? 'alpine' : systemOf(image);
  return system === undefined ? [] : splitNames(bySystem[system]);
}
