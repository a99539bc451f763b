/// The commands that keep a cluster in service over the years: `update` and `grow`.
package futago.cli.upkeep;
