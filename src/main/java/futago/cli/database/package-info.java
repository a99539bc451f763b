/// The commands `futago database`, `futago login` and `futago activity`.
package futago.cli.database;
