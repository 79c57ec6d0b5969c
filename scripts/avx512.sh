#!/usr/bin/env bash
# Runs the tests of internal/compute/lanes on an emulated processor with AVX-512, for machines without one: every kernel must give the bits of plain Go.
# It takes some five minutes and needs Debian's packages bochs-term, bochsbios, vgabios, isolinux, syslinux-common, xorriso and cpio, and a kernel:
# KERNEL or the newest in /boot.
set -euo pipefail
cd "$(dirname "$0")/.."
kernel=${KERNEL:-$(ls -v /boot/vmlinuz-* | tail -1)}
folder=$(mktemp -d)
trap 'kill $(jobs -p) 2>/dev/null || true; rm -rf "$folder"' EXIT

# A disk with the kernel and one program, the tests, which runs as the first process.
mkdir -p "$folder"/{root/dev,disk/isolinux}
CGO_ENABLED=0 "${GO:-go}" test -vet=off -c -o "$folder/root/init" ./internal/compute/lanes
mknod "$folder/root/dev/console" c 5 1
(cd "$folder/root" && find . | cpio --quiet -o -H newc | gzip) >"$folder/disk/initrd.gz"
cp "$kernel" "$folder/disk/vmlinuz"
cp /usr/lib/ISOLINUX/isolinux.bin /usr/lib/syslinux/modules/bios/ldlinux.c32 "$folder/disk/isolinux/"
# Features 321 and 323 are XSAVEC and XSAVES: Bochs 2.7 reports a wrong size for them, after which Linux does without AVX.
cat >"$folder/disk/isolinux/isolinux.cfg" <<END
DEFAULT tests
LABEL tests
 KERNEL /vmlinuz
 INITRD /initrd.gz
 APPEND console=ttyS0 quiet lpj=1000000 clearcpuid=321,323 -- -test.v -test.run=BitsOfPlainGo|TestPeak
END
xorriso -as mkisofs -quiet -o "$folder/disk.iso" -b isolinux/isolinux.bin -c isolinux/boot.cat -no-emul-boot -boot-load-size 4 -boot-info-table "$folder/disk" 2>/dev/null

cat >"$folder/machine" <<END
cpu: model=corei7_skylake_x, ips=100000000, reset_on_triple_fault=0, ignore_bad_msrs=1
memory: guest=512, host=512
romimage: file=/usr/share/bochs/BIOS-bochs-latest
vgaromimage: file=/usr/share/vgabios/vgabios.bin
ata0-master: type=cdrom, path=$folder/disk.iso, status=inserted
boot: cdrom
com1: enabled=1, mode=file, dev=$folder/said
clock: sync=none, time0=local
display_library: term
log: $folder/log
END
echo c >"$folder/start" # its debugger waits for a command
TERM=xterm script -qc "bochs -q -f $folder/machine -rc $folder/start" /dev/null >/dev/null 2>&1 </dev/null &
until grep -aq 'Attempted to kill init' "$folder/said" 2>/dev/null; do # Linux says so when the tests have ended, with their exit status
	kill -0 $! || { echo "avx512: the emulator ended: $(tail -1 "$folder/log")"; exit 1; }
	sleep 1
done
kill $! && wait $! 2>/dev/null || true
grep -aE '^(---|panic| +lanes)' "$folder/said"
if ! grep -aq 'avx512: ' "$folder/said" || ! grep -aq 'exitcode=0x00000000' "$folder/said"; then
	echo "avx512: failed"
	exit 1
fi
