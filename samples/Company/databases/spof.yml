owner: dba
