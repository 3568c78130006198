#!/bin/sh
# Draws the README's picture: four moments of its scenario, in two rows. It needs meshsim on the PATH.
#
#   sh docs/distrust.sh >docs/distrust.svg
#
# TestDocs in cmd/meshsim/cli fails if the picture is out of date.
set -eu

scenario=$(awk '/^```/ { inside = $0 == "```toml"; next } inside' "$(dirname "$0")/../README.md")

draw() { printf '%s\n' "$scenario" | meshsim topology - --by-trust --at "$1" --format svg; }

# The legend is longest during the partition, so that drawing sets the size of a panel.
largest=$(draw 20s)
size() { printf '%s\n' "$largest" | sed -n "1s/.* $1=\"\([0-9]*\)\".*/\1/p"; }
width=$(size width)
height=$(size height)

# panel COLUMN ROW TIME CAPTION
panel() {
	svg=$(draw "$3")
	echo "<g transform=\"translate($(($1 * width)) $(($2 * height)))\">"
	printf '%s\n' "$svg" | sed "s/>liar at $3</>$3: $4</"
	echo '</g>'
}

echo "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"720\" height=\"$((720 * height / width))\""
echo "  viewBox=\"0 0 $((2 * width)) $((2 * height))\">"
echo '<rect width="100%" height="100%" fill="white"/>'
panel 0 0 9s 'all nodes trust n0'
panel 1 0 20s 'n0 has lied, and its side doubts it'
panel 0 1 29s 'n0 has lied again, and its side blocks it'
panel 1 1 35s 'warnings have crossed the healed links'
echo '</svg>'
