# Sourced by each programs/run.sh SRC, which then continues in a copy of its folder, and exits with $failed.
set -uo pipefail
src=$(cd "${1:?usage: run.sh SRC}" && pwd) || exit 1
here=$(cd "$(dirname "$0")" && pwd)
compat=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
. "$compat/corrections.sh"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cp -r "$here"/* "$work" && chmod -R u+w "$work" && cd "$work" || exit 1
export GOWORK=off
failed=0
bad() { echo "FAIL ${here#"$compat"/}: $*"; failed=1; }

# module [REQUIREMENT…]: makes the copy a module that uses the meshsim in SRC.
module() {
	local path version=v0.0.0
	path=$(cd "$src" && go list -m) || exit 1
	if [ "$path" != meshsim ]; then
		echo "note: the module is now called $path; imports of meshsim/… were rewritten"
		find . -name '*.go' -exec sed -i "s|\"meshsim/|\"$path/|" {} +
	fi
	[[ $path =~ /v([2-9]|[1-9][0-9]+)$ ]] && version=v${BASH_REMATCH[1]}.0.0
	printf 'module compat\n\ngo 1.26.0\n\nreplace %s => %s\n' "$path" "$src" >go.mod
	printf 'require %s\n' "$path $version" "$@" >>go.mod
	sort -u "$compat/programs/go.sum" "$src/go.sum" >go.sum
}

# build FOLDER: builds a command line, sets $program and $engine, and changes to the folder.
build() {
	program=$work/$1/$1
	cd "$work/$1" && go build -mod=mod -o "$program" . || { bad "$1 does not build"; exit 1; }
	engine=$("$program" version | sed -nE 's/.*engine ([0-9]+).*/\1/p')
}

says() { # STATUS PATTERN ARGUMENT…
	local want=$1 pattern=$2 said rc; shift 2
	said=$("$program" "$@" 2>&1); rc=$?
	[ $rc = "$want" ] && grep -qE -- "$pattern" <<<"$said" || bad "${program##*/} $*: exit $rc: ${said:0:300}"
}
