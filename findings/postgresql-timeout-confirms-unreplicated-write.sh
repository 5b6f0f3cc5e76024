#!/usr/bin/env bash
# PostgreSQL 15 with pgJDBC 42.7.14: if Statement.setQueryTimeout ends the wait for a synchronous
# standby, the update does not fail. It returns its row count with only an SQLWarning, although no
# standby has the write. With client_min_messages=error, there is not even that warning.
# Needs Debian's postgresql-15.
#
# Seen: "notice: 1 row, warning 01000" and "error: 1 row, warning none".
set -euo pipefail

bin=/usr/lib/postgresql/15/bin
work=$(mktemp -d)
as_owner=()
if [ "$(id -u)" = 0 ]; then
	chown postgres "$work"
	as_owner=(setpriv --reuid postgres --regid postgres --clear-groups)
fi
trap '"${as_owner[@]}" $bin/pg_ctl -s -D data -m immediate stop; rm -rf "$work"' EXIT
cd "$work"

mvn -B -q dependency:copy -Dartifact=org.postgresql:postgresql:42.7.14 -DoutputDirectory=.
"${as_owner[@]}" $bin/initdb -D data -U postgres -A trust --no-sync > /dev/null
"${as_owner[@]}" $bin/pg_ctl -s -D data -l log -o "-p 25439 -k $work -c synchronous_standby_names=absent" start

cat > Finding.java <<'JAVA'
import java.sql.*;

public class Finding {
	public static void main(String[] args) throws SQLException {
		Statement statement = DriverManager.getConnection("jdbc:postgresql://localhost:25439/?user=postgres").createStatement();
		statement.execute("begin; set local synchronous_commit = local; create table t as select 0 n; commit");
		statement.setQueryTimeout(1);
		for (String level : new String[] { "notice", "error" }) {
			statement.execute("set client_min_messages = " + level);
			int rows = statement.executeUpdate("update t set n = n + 1");
			SQLWarning warning = statement.getWarnings();
			System.out.println(level + ": " + rows + " row, warning " + (warning != null ? warning.getSQLState() : "none"));
		}
	}
}
JAVA
java -cp postgresql-42.7.14.jar Finding.java | tee seen
printf 'notice: 1 row, warning 01000\nerror: 1 row, warning none\n' | diff - seen
